//! The one judge of user servers. The page and `raft-lab` only put its findings into words.

pub(crate) mod blame;
pub(crate) mod evidence;
pub(crate) mod execution_path;
pub(crate) mod features;
mod marks;
mod stall;
pub(crate) mod verdict;
