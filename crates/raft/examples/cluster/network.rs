//! The transport: one JSON message per line over TCP. Errors drop the message, which Raft tolerates.

use raft::{Message, NodeId};
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::io::{self, BufRead, BufReader, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::thread;
use std::time::Duration;

/// The limit for connecting and writing, so that one slow peer cannot hold up the heartbeats.
const TIMEOUT: Duration = Duration::from_millis(50);

/// Listens on a free loopback port until the process ends, and passes each message to `deliver`.
pub(crate) fn listen(deliver: impl Fn(Message) + Clone + Send + 'static) -> io::Result<SocketAddr> {
    let listener = TcpListener::bind("127.0.0.1:0")?;
    let address = listener.local_addr()?;
    thread::spawn(move || {
        for stream in listener.incoming().flatten() {
            let deliver = deliver.clone();
            thread::spawn(move || {
                let lines = BufReader::new(stream).lines().map_while(Result::ok);
                lines.map_while(|line| serde_json::from_str(&line).ok()).for_each(deliver);
            });
        }
    });
    Ok(address)
}

/// The outgoing connections of one server.
pub(crate) struct Peers {
    addresses: BTreeMap<NodeId, SocketAddr>,
    streams: BTreeMap<NodeId, TcpStream>,
}

impl Peers {
    pub(crate) fn new(addresses: BTreeMap<NodeId, SocketAddr>) -> Self {
        Self { addresses, streams: BTreeMap::new() }
    }

    /// Sends `message` if it can. After an error, the next message reconnects.
    pub(crate) fn send(&mut self, message: &Message) {
        if self.try_send(message).is_err() {
            self.streams.remove(&message.to);
        }
    }

    fn try_send(&mut self, message: &Message) -> io::Result<()> {
        let stream = match self.streams.entry(message.to) {
            Entry::Occupied(open) => open.into_mut(),
            Entry::Vacant(closed) => {
                let address = self.addresses.get(&message.to).ok_or(io::ErrorKind::NotFound)?;
                let stream = TcpStream::connect_timeout(address, TIMEOUT)?;
                stream.set_write_timeout(Some(TIMEOUT))?;
                stream.set_nodelay(true)?;
                closed.insert(stream)
            }
        };
        stream.write_all((serde_json::to_string(message)? + "\n").as_bytes())
    }
}
