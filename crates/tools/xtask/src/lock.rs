//! Locks between the xtask commands of one checkout, so that a command can say what it waits for.

use crate::{Outcome, project, report};
use std::fs::{self, File, TryLockError};
use std::io;
use std::path::Path;

/// Takes the lock with this name, and prints `waiting` if another command has it. Dropping the file releases it.
pub(crate) fn acquire(name: &str, waiting: &str) -> Outcome<File> {
    let folder = project::root().join("target");
    let path = folder.join(format!("{name}.lock"));
    fs::create_dir_all(folder)?;
    Ok(acquire_at(&path, || report::note(waiting))?)
}

fn acquire_at(path: &Path, on_wait: impl FnOnce()) -> io::Result<File> {
    let file = File::create(path)?;
    match file.try_lock() {
        Ok(()) => {}
        Err(TryLockError::WouldBlock) => {
            on_wait();
            file.lock()?;
        }
        Err(TryLockError::Error(error)) => return Err(error),
    }
    Ok(file)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wait_is_reported_only_while_another_holds_the_lock() {
        let temporary = tempfile::tempdir().unwrap();
        let path = temporary.path().join("lock");
        let mut holder = Some(acquire_at(&path, || panic!("the lock is free")).unwrap());

        acquire_at(&path, || holder = None).unwrap();

        assert!(holder.is_none());
        fs::remove_file(path).unwrap();
    }
}
