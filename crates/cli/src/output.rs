//! Writing files. The content goes to a temporary file in the same folder, which gets its final
//! name only when it is complete, so a failed write leaves the destination as it was.

use std::fs::{self, File};
use std::io::{self, BufWriter, Write};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, LazyLock};

use anyhow::{Context, Result, ensure};
use signal_hook::consts::SIGINT;
use signal_hook::flag;
use signal_hook::low_level::emulate_default_handler;
use tempfile::NamedTempFile;

/// Whether no temporary file exists.
static IS_IDLE: LazyLock<Arc<AtomicBool>> = LazyLock::new(|| Arc::new(AtomicBool::new(true)));

/// Whether Ctrl-C was pressed while a temporary file existed.
static IS_INTERRUPTED: LazyLock<Arc<AtomicBool>> = LazyLock::new(Arc::default);

/// Makes Ctrl-C during a write end the program only after that file, so that no temporary file
/// stays behind. The console and the search do not call this, as they handle Ctrl-C themselves.
pub(crate) fn finish_writes_on_ctrl_c() -> io::Result<()> {
    flag::register_conditional_default(SIGINT, Arc::clone(&IS_IDLE))?;
    flag::register(SIGINT, Arc::clone(&IS_INTERRUPTED)).map(drop)
}

/// Creates a temporary file beside `path`, and passes it to `fill_and_rename`. If Ctrl-C is
/// pressed meanwhile, the program ends afterwards.
fn with_temporary_file(
    path: &Path,
    fill_and_rename: impl FnOnce(NamedTempFile) -> io::Result<()>,
) -> io::Result<()> {
    // While `IS_IDLE` is false, Ctrl-C only sets `IS_INTERRUPTED` and does not end the program.
    IS_IDLE.store(false, Ordering::SeqCst);
    let written = temporary_beside(path).and_then(fill_and_rename);
    IS_IDLE.store(true, Ordering::SeqCst);
    if IS_INTERRUPTED.load(Ordering::SeqCst) {
        emulate_default_handler(SIGINT)?;
    }
    written
}

/// Creates a file with the content that `write` produces. Fails if the file already exists.
pub(crate) fn create(
    path: &Path,
    write: impl FnOnce(&mut dyn Write) -> io::Result<()>,
) -> Result<()> {
    ensure_absent(path)?;
    let written = with_temporary_file(path, |file| {
        fill(&file, write)?;
        // Another program may have taken the name in the meantime.
        file.persist_noclobber(path)?;
        Ok(())
    });
    written.with_context(|| format!("cannot write {}", path.display()))
}

/// Writes a file whether or not it exists. The caller has checked that an existing file is
/// RegionScope's own output. The file keeps its permissions, and a symbolic link stays a link.
pub(crate) fn replace(
    path: &Path,
    write: impl FnOnce(&mut dyn Write) -> io::Result<()>,
) -> Result<()> {
    let Ok(existing) = fs::metadata(path) else { return create(path, write) };
    // Open the file for writing first: renaming alone would also replace a write-protected file.
    let written = File::options().write(true).open(path).and_then(|mut opened| {
        // A pipe or a terminal has no content to lose, and must not become a regular file.
        if !existing.is_file() {
            return write(&mut opened);
        }
        drop(opened);
        let target = fs::canonicalize(path)?;
        with_temporary_file(&target, |file| {
            file.as_file().set_permissions(existing.permissions())?;
            fill(&file, write)?;
            file.persist(&target)?;
            Ok(())
        })
    });
    written.with_context(|| format!("cannot write {}", path.display()))
}

/// Fails if anything exists at `path`, even a dangling symbolic link.
pub(crate) fn ensure_absent(path: &Path) -> Result<()> {
    ensure!(path.symlink_metadata().is_err(), "cannot write {}: it already exists", path.display());
    Ok(())
}

/// Creates a hidden temporary file in the folder of `path`, from where it can be renamed to `path`.
fn temporary_beside(path: &Path) -> io::Result<NamedTempFile> {
    let folder = path.parent().unwrap_or(Path::new("."));
    // `tempfile_in` would make the file private, and a web server could not read it.
    tempfile::Builder::new().prefix(".regionscope-").make_in(folder, |name| File::create_new(name))
}

/// Fills the temporary file with the content that `write` produces, and syncs it to disk.
fn fill(
    file: &NamedTempFile,
    write: impl FnOnce(&mut dyn Write) -> io::Result<()>,
) -> io::Result<()> {
    let mut buffered = BufWriter::new(file.as_file());
    write(&mut buffered)?;
    buffered.flush()?;
    // Some file systems report a full disk only here.
    file.as_file().sync_data()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fail_halfway(file: &mut dyn Write) -> io::Result<()> {
        file.write_all(&[b'x'; 100_000])?;
        Err(io::ErrorKind::StorageFull.into())
    }

    #[test]
    fn a_failed_write_changes_nothing() -> Result<()> {
        let folder = tempfile::tempdir()?;
        let path = folder.path().join("file");
        assert!(create(&path, fail_halfway).is_err());
        assert_eq!(fs::read_dir(&folder)?.count(), 0);
        create(&path, |file| file.write_all(b"first"))?;
        assert!(replace(&path, fail_halfway).is_err());
        assert_eq!(fs::read_to_string(&path)?, "first");
        assert_eq!(fs::read_dir(&folder)?.count(), 1);
        Ok(())
    }

    #[test]
    fn create_keeps_a_file_that_appears_while_it_writes() -> Result<()> {
        let folder = tempfile::tempdir()?;
        let path = folder.path().join("file");
        assert!(create(&path, |_| fs::write(&path, "theirs")).is_err());
        assert_eq!(fs::read_to_string(&path)?, "theirs");
        Ok(())
    }

    #[cfg(unix)]
    #[test]
    fn permissions_and_links_are_as_after_an_ordinary_write() -> Result<()> {
        use std::os::unix::fs::{PermissionsExt, symlink};

        let folder = tempfile::tempdir()?;
        let [ours, plain, link] = ["ours", "plain", "link"].map(|name| folder.path().join(name));
        fs::write(&plain, "")?;
        create(&ours, |file| file.write_all(b"first"))?;
        assert_eq!(ours.metadata()?.permissions(), plain.metadata()?.permissions());

        fs::set_permissions(&ours, fs::Permissions::from_mode(0o640))?;
        symlink(&ours, &link)?;
        replace(&link, |file| file.write_all(b"second"))?;
        assert!(link.is_symlink());
        assert_eq!(fs::read_to_string(&ours)?, "second");
        assert_eq!(ours.metadata()?.permissions().mode() & 0o777, 0o640);
        Ok(())
    }
}
