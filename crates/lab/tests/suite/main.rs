//! The crate's integration tests. They are one binary, which compiles and links faster than one per file.

mod answers;
mod combinations;
mod command;
mod diagnosis;
mod doc_links;
mod docs;
mod emitters;
mod etcd_outages;
mod failover;
mod faults;
mod free_form;
mod grep;
mod hashicorp;
mod outages;
mod own;
mod prints;
mod properties;
mod readings;
mod show;
mod sites;
mod symptom_lines;
mod symptoms;
mod tasks;
mod verdicts;
mod witnesses;
mod writes;
