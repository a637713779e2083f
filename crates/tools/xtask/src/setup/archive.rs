//! The download of a tool's release archive, and its check against the published checksum.

use crate::{Outcome, run};
use anyhow::{Context, bail};
use fs_err as fs;
use sha2::{Digest, Sha256};
use std::path::Path;

/// The time limit for connecting to a host, in seconds, so that an unreachable one does not delay
/// the set-up.
const CONNECT_SECONDS: &str = "5";
const DOWNLOAD_SECONDS: &str = "300";

/// A published `.tar.gz` file.
pub(super) struct Archive {
    pub(super) url: String,
    /// The ending that turns `url` into the address of its SHA-256 checksum, if its makers publish one.
    pub(super) checksum_ending: Option<&'static str>,
}

impl Archive {
    /// Downloads the archive, and unpacks it into `folder` unless its checksum is missing or different.
    pub(super) fn unpack_into(&self, folder: &Path) -> Outcome {
        fs::create_dir_all(folder)?;
        let archive = folder.join("archive.tar.gz");
        download(&self.url, &archive)?;

        if let Some(ending) = self.checksum_ending {
            let checksum = folder.join("checksum");
            download(&format!("{}{ending}", self.url), &checksum)
                .context("its checksum could not be downloaded")?;
            let published = fs::read_to_string(checksum)?;
            verify(&fs::read(&archive)?, &published)?;
        }

        run::answer(run::program("tar").arg("-xzf").arg(&archive).arg("-C").arg(folder))?;
        Ok(())
    }
}

fn download(url: &str, file: &Path) -> Outcome {
    let mut curl = run::program("curl");
    curl.args(["--fail", "--location", "--silent", "--show-error"]);
    curl.args(["--connect-timeout", CONNECT_SECONDS, "--max-time", DOWNLOAD_SECONDS]);
    curl.arg("--output").arg(file).arg(url);

    // The error starts with the whole command. Only curl's own message is useful: `(6) Could not …`.
    let Err(why) = run::answer(&mut curl) else { return Ok(()) };
    match why.to_string().split_once(": curl: ") {
        Some((_, message)) => bail!("{message}"),
        None => Err(why),
    }
}

/// Compares the bytes with a checksum file, whose first word is the sum. A file name may follow it.
fn verify(bytes: &[u8], published: &str) -> Outcome {
    let expected = published.split_whitespace().next().unwrap_or_default();
    let found = hex::encode(Sha256::digest(bytes));
    if !found.eq_ignore_ascii_case(expected) {
        bail!("expected the SHA-256 checksum {expected:?}, found {found:?}");
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The checksum of `abc` (FIPS 180-2, appendix B.1).
    const ABC: &str = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

    #[test]
    fn a_checksum_is_read_with_or_without_a_file_name() {
        for published in [format!("{ABC}\n"), format!("{ABC}  a.tar.gz\r\n"), ABC.to_uppercase()] {
            verify(b"abc", &published).unwrap();
        }
        for published in ["", &ABC[..63], "<html>Not Found</html>"] {
            assert!(verify(b"abc", published).is_err(), "{published}");
        }
    }

    #[test]
    fn an_archive_is_unpacked_only_with_its_published_checksum() {
        if run::answer(run::program("curl").arg("--version")).is_err() {
            println!("SKIPPED: curl is not installed");
            return;
        }
        let temporary = tempfile::tempdir().unwrap();
        let folder = temporary.path().to_owned();
        fs::write(folder.join("tool"), "program").unwrap();
        let mut tar = run::program("tar");
        run::answer(tar.current_dir(&folder).args(["-czf", "a.tar.gz", "tool"])).unwrap();
        let sum = Sha256::digest(fs::read(folder.join("a.tar.gz")).unwrap());
        fs::write(folder.join("a.tar.gz.right"), hex::encode(sum)).unwrap();
        fs::write(folder.join("a.tar.gz.wrong"), ABC).unwrap();

        for (ending, is_accepted) in [(".right", true), (".wrong", false), (".absent", false)] {
            let url = format!("file://{}/a.tar.gz", folder.display());
            let archive = Archive { url, checksum_ending: Some(ending) };
            let outcome = archive.unpack_into(&folder.join(ending));
            assert_eq!(outcome.is_ok(), is_accepted, "{ending}: {outcome:?}");
            assert_eq!(folder.join(ending).join("tool").exists(), is_accepted, "{ending}");
        }
    }
}
