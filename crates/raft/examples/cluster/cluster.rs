//! Three servers, each on its own thread, and a client that follows their hints to the leader.

use crate::network::{self, Peers};
use crate::server::{Event, Operation, Reply, Server};
use raft::{Answer, NodeId, NodeSet, RequestId};
use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{self, Sender};
use std::sync::{Arc, RwLock};
use std::thread::{self, JoinHandle};
use std::time::Duration;
use std::{fs, io};

const ATTEMPTS: usize = 600;
const BACKOFF: Duration = Duration::from_millis(50);
const CLIENT_TIMEOUT: Duration = Duration::from_secs(1);

/// The event queues of the running servers. Events for a stopped server are lost.
#[derive(Clone, Default)]
struct Inboxes(Arc<RwLock<BTreeMap<NodeId, Sender<Event>>>>);

impl Inboxes {
    fn open(&self, id: NodeId) -> mpsc::Receiver<Event> {
        let (sender, receiver) = mpsc::channel();
        self.0.write().expect("no thread panics with the lock").insert(id, sender);
        receiver
    }

    fn send(&self, id: NodeId, event: Event) {
        if let Some(inbox) = self.0.read().expect("no thread panics with the lock").get(&id) {
            let _ = inbox.send(event);
        }
    }
}

pub(crate) struct Cluster {
    folder: PathBuf,
    voters: NodeSet,
    addresses: BTreeMap<NodeId, SocketAddr>,
    inboxes: Inboxes,
    threads: BTreeMap<NodeId, JoinHandle<io::Result<()>>>,
    /// The server that the client takes for the leader.
    leader: NodeId,
    /// The last request ID. The client assigns them, so a restarted server never sees one reused.
    requests: u64,
}

impl Cluster {
    /// Starts all servers from their files in `folder`.
    pub(crate) fn start(folder: &Path) -> io::Result<Self> {
        fs::create_dir_all(folder)?;
        let (voters, inboxes) = (NodeSet::first(3), Inboxes::default());
        let mut addresses = BTreeMap::new();
        for id in voters.iter() {
            let inboxes = inboxes.clone();
            addresses.insert(id, network::listen(move |it| inboxes.send(id, Event::Message(it)))?);
        }
        let (folder, threads) = (folder.to_owned(), BTreeMap::new());
        let leader = NodeId::new(1).expect("1 is a valid ID");
        let mut cluster = Self { folder, voters, addresses, inboxes, threads, leader, requests: 0 };
        voters.iter().try_for_each(|id| cluster.restart(id))?;
        Ok(cluster)
    }

    /// Starts a stopped server. It knows only what is in its file.
    pub(crate) fn restart(&mut self, id: NodeId) -> io::Result<()> {
        let file = self.folder.join(format!("{id}.log"));
        let server = Server::open(id, self.voters, &file, Peers::new(self.addresses.clone()))?;
        let events = self.inboxes.open(id);
        self.threads.insert(id, thread::spawn(move || server.run(&events)));
        Ok(())
    }

    pub(crate) fn stop(&mut self, id: NodeId) -> io::Result<()> {
        self.inboxes.send(id, Event::Stop);
        self.threads.remove(&id).map_or(Ok(()), |it| it.join().expect("a server does not panic"))
    }

    pub(crate) fn shut_down(mut self) -> io::Result<()> {
        self.voters.iter().try_for_each(|id| self.stop(id))
    }

    /// Writes a value, and returns the leader that committed it.
    ///
    /// A retry can commit the command twice. That is harmless for one client that sets values; other
    /// commands need client sessions (thesis §6.3).
    pub(crate) fn put(&mut self, key: &str, value: &str) -> io::Result<NodeId> {
        let put = Operation::Put { key: key.to_owned(), value: value.to_owned() };
        for _ in 0..ATTEMPTS {
            let id = self.leader;
            self.leader = match self.request(id, put.clone()) {
                Some((Answer::Applied { .. }, _)) => return Ok(id),
                Some((Answer::NotLeader { leader: Some(leader) }, _)) if leader != id => leader,
                // The server is down, busy or knows no leader, or the outcome is unknown.
                Some(_) | None => {
                    thread::sleep(BACKOFF);
                    self.server_after(id)
                }
            };
        }
        Err(timed_out())
    }

    /// Reads a value from one server, linearizably.
    pub(crate) fn get(&mut self, id: NodeId, key: &str) -> io::Result<Option<String>> {
        let get = Operation::Get { key: key.to_owned() };
        for _ in 0..ATTEMPTS {
            if let Some((Answer::Readable { .. }, value)) = self.request(id, get.clone()) {
                return Ok(value);
            }
            thread::sleep(BACKOFF);
        }
        Err(timed_out())
    }

    /// The next voter in a circle.
    fn server_after(&self, id: NodeId) -> NodeId {
        let later = self.voters.iter().find(|it| id < *it);
        later.or(self.voters.iter().next()).unwrap_or(id)
    }

    fn request(&mut self, id: NodeId, operation: Operation) -> Option<Reply> {
        self.requests += 1;
        let (sender, replies) = mpsc::channel();
        self.inboxes.send(id, Event::Client(RequestId(self.requests), operation, sender));
        replies.recv_timeout(CLIENT_TIMEOUT).ok()
    }
}

fn timed_out() -> io::Error {
    io::Error::new(io::ErrorKind::TimedOut, "no server completed the request")
}
