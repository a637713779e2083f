//! The long help texts of the command line.

pub(crate) const COMPARE_HELP: &str = "\
Example: raft-lab compare split.raft --with 'raft pre-vote on'
Example: raft-lab compare sites.raft --seeds 1000 --with 'election timeout 500ms..950ms'";

pub(crate) const FIND_HELP: &str = "\
Example: raft-lab find --off up-to-date-log > broken.raft

Exit codes:
  0  no failing run was found
  1  a failing run was found
  2  an argument or a file cannot be read, or an exhaustive search did not finish";

pub(crate) const SHOW_HELP: &str = "\
Example: raft-lab show node1.log node2.log node3.log

Exit codes:
  0  no violation was found
  1  a property was violated
  2  an argument or a file cannot be read, or the log has no Raft events";

pub(crate) const EXIT_CODES: &str = "\
Exit codes:
  0  success
  1  a scenario failed, a search or a log has a violation, or a figure or a format is wrong
  2  an argument, a file or a run cannot be read, an output cannot be written, or there is no verdict";
