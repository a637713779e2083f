//! The interface of a user server, which runs in place of the built-in Raft.
//!
//! After each event it shows its state in the server's [`Node`], so whatever reads a node works for it.

use alloc::string::String;
use alloc::sync::Arc;
use core::any::Any;
use core::fmt::Debug;
use raft::{Fired, Input, Message, Node, NodeSet, Out, Rule};

/// The memory of a running program. A crash removes it.
pub type ProgramState = Option<Arc<dyn Any + Send + Sync>>;

/// The text that a program adds to a message, because the fields of ours do not have it.
pub type Annotation = Arc<str>;

/// A program that runs servers.
pub trait Program: Sync + Debug {
    /// Handles an input, as [`Node::step`] does, and shows the new state by [`Node::load_external_state`]. `note` is the
    /// text that the sender of a received message added.
    fn step(
        &self,
        memory: &mut ProgramState,
        node: &mut Node,
        input: Input,
        note: Option<&str>,
        out: &mut dyn ProgramOut,
    );

    /// The memory with which a crashed server restarts, given the number of its last writes that were lost.
    fn after_crash(&self, _memory: &ProgramState, _lost_writes: usize) -> ProgramState {
        None
    }

    /// True if the program keeps state of its own on disk, which a torn write would leave inconsistent
    /// with the log.
    fn needs_atomic_writes(&self) -> bool {
        false
    }
}

/// The receiver of a program's output.
pub trait ProgramOut: Out {
    /// Sends a message with a note.
    fn send(&mut self, message: Message, note: Annotation);
    /// Reports a mistake that ended the program.
    fn fail(&mut self, fault: ProgramError);
    /// Reports that our algorithm would have done otherwise.
    fn deviate(&mut self, deviation: Deviation);
    /// Reports a line of console output.
    fn print(&mut self, _text: Annotation) {}
}

/// A mistake that ended a program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProgramError {
    /// The function that handled the event.
    pub handler: String,
    /// The line in the program, from 1; 0 if it is unknown.
    pub line: u32,
    /// The kind, as a short name.
    pub kind: &'static str,
    /// The mistake, and how to correct it.
    pub message: String,
}

/// The first part of an answer in which our algorithm differs, given the same state and the same input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Deviation {
    /// The part: `currentTerm`, `the answer`, …
    pub part: &'static str,
    /// The rule by which our algorithm decided it.
    pub rule: Rule,
    /// The same with the values that it compared, if it says them.
    pub fired: Option<Fired>,
    /// The function that handled the event.
    pub handler: String,
    /// The line of that function in the program, from 1.
    pub line: u32,
}

/// The servers that run another program.
#[derive(Clone, Copy, Debug)]
pub struct UserServers {
    /// The program.
    pub program: &'static dyn Program,
    /// The servers that run it. All others run ours.
    pub servers: NodeSet,
}

impl PartialEq for UserServers {
    fn eq(&self, other: &Self) -> bool {
        core::ptr::addr_eq(self.program, other.program) && self.servers == other.servers
    }
}

impl Eq for UserServers {}
