//! The crate's integration tests. They are one binary, which compiles and links faster than one per file.

#[allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]
#[path = "../clusters/mod.rs"]
mod clusters;

mod advisories;
mod algorithm;
mod answers;
mod back_off;
mod causes;
mod combinations;
mod command;
mod dates;
mod diagnosis;
mod doc_links;
mod docs;
mod downtime;
mod emitters;
mod etcd_outages;
mod evidence;
mod exports;
mod failover;
mod false_passes;
mod faults;
mod free_form;
mod grep;
mod hashicorp;
mod journal;
mod limits;
mod outages;
mod outputs;
mod prints;
mod procedures;
mod profiles;
mod properties;
mod puzzles;
mod readings;
mod real;
mod runbooks;
mod show;
mod sites;
mod summary;
mod symptom_lines;
mod symptoms;
mod tasks;
mod user_server;
mod verdicts;
mod witnesses;
mod writes;
