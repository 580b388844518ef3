//! Reads a real cluster from files, folders and standard input, or from its PD.

use std::fs::{self, DirEntry, File};
use std::io::{self, BufReader, Read};
use std::path::{MAIN_SEPARATOR, Path, PathBuf};

use anyhow::Result;
use cluster_files::errors::KnownError;
use cluster_files::{Reader, Snapshot, to_printable};
use course::FileKind;

use crate::download::Download;
use crate::pd::PdConnection;
use crate::progress::ProgressLine;
use crate::terminal;

/// How much of a file is read to tell whether it is meant for another command.
const HEAD_BYTES: u64 = 16 << 10;

/// Reads PD's answers, if `--pd` is given, and then the files. Returns the cluster's snapshot, and
/// an error message for each part that could not be read.
///
/// # Errors
/// If the options of the connection are invalid.
pub(crate) fn read_cluster(
    mut reader: Reader,
    files: &[PathBuf],
    connection: Option<&PdConnection>,
) -> Result<(Snapshot, Vec<String>)> {
    let mut errors = Vec::new();
    if let Some(connection) = connection
        && connection.pd.is_some()
    {
        // The answers that arrived before a failure are still used.
        let mut download = Download::default();
        if let Err(error) = download.fetch(&connection.open()?, &std::env::temp_dir()) {
            errors.push(format!("{error:#}"));
        }
        errors.extend(download.failures);
        // A refusal such as `ErrNotBootstrapped` is an answer, as it is in a saved file.
        if let Some(refusal) = download.refusal
            && KnownError::find_in_line(&refusal).is_some()
        {
            download.files.push(("PD's answer", Box::new(io::Cursor::new(refusal))));
        }
        for (name, answer) in download.files {
            if let Err(error) = reader.read(name, BufReader::new(answer)) {
                errors.push(format!("cannot read PD's {name} again: {error}"));
            }
        }
    }
    errors.extend(read_files(&mut reader, files));
    // The messages have the names of files, which somebody else may have chosen.
    Ok((reader.finish(), errors.iter().map(|error| to_printable(error)).collect()))
}

/// The current wall-clock time, in milliseconds since the Unix epoch.
#[expect(clippy::disallowed_types, reason = "real files and real checks have a time of day")]
pub(crate) fn now_ms() -> u64 {
    let elapsed = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH);
    elapsed.map_or(0, |elapsed| elapsed.as_millis() as u64)
}

/// Reads files and folders into `reader`, with a progress line. Returns an error message for each
/// that could not be read.
fn read_files(reader: &mut Reader, paths: &[PathBuf]) -> Vec<String> {
    let mut errors = Vec::new();
    let mut files = Vec::new();
    for path in paths {
        if let Some(kind) = file_kind(path)
            && !kind.may_be_cluster_data()
        {
            let name = to_printable(&path.to_string_lossy());
            terminal::print_note(&format!("{name}: {}", kind.explanation().en));
        }
        if let Err(error) = add_files(path, &mut files) {
            errors.push(format!("{}: {error}", path.display()));
        }
    }

    // The sizes serve only the progress line, so an unknown one counts as 0.
    let size = |file: &PathBuf| fs::metadata(file).map_or(0, |metadata| metadata.len());
    let total_bytes = files.iter().map(size).sum();
    let mut reading = ReadProgress { progress: ProgressLine::new(), read_bytes: 0, total_bytes };
    for file in &files {
        if let Err(error) = read_file(reader, file, &mut reading) {
            errors.push(format!("{}: {error}", file.display()));
        }
    }
    errors
}

/// The kind of a regular file, by its beginning. A pipe gets none: it can be read only once.
fn file_kind(path: &Path) -> Option<FileKind> {
    if !path.is_file() {
        return None;
    }
    let mut head = Vec::new();
    File::open(path).ok()?.take(HEAD_BYTES).read_to_end(&mut head).ok()?;
    Some(FileKind::from_text(&cluster_files::decode_beginning(&head)))
}

/// Appends `path` to `files` or, if it is a folder, all files below it in the order of their names.
fn add_files(path: &Path, files: &mut Vec<PathBuf>) -> io::Result<()> {
    if !path.is_dir() {
        files.push(path.to_owned());
        return Ok(());
    }

    let mut entries = fs::read_dir(path)?.collect::<io::Result<Vec<_>>>()?;
    entries.sort_by_key(DirEntry::path);
    for entry in entries {
        // `file_type` does not follow symbolic links, so a link to a folder cannot cause a cycle.
        if entry.file_type()?.is_dir() {
            add_files(&entry.path(), files)?;
        } else if entry.path().is_file() {
            files.push(entry.path());
        }
    }
    Ok(())
}

/// Reads one file into `reader`. The path `-` stands for standard input.
fn read_file(reader: &mut Reader, path: &Path, reading: &mut ReadProgress) -> io::Result<()> {
    if path == Path::new("-") {
        return reader.read("standard input", io::stdin().lock());
    }
    let file = FileWithProgress { file: File::open(path)?, reading };
    // Reports name the file, and should read the same on every system.
    let name = path.to_string_lossy().replace(MAIN_SEPARATOR, "/");
    reader.read(&name, BufReader::new(file))
}

/// The progress of reading all input files.
struct ReadProgress {
    progress: ProgressLine,
    read_bytes: u64,
    total_bytes: u64,
}

/// A file that updates the progress line as it is read.
struct FileWithProgress<'a> {
    file: File,
    reading: &'a mut ReadProgress,
}

impl Read for FileWithProgress<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = self.file.read(buffer)?;
        let ReadProgress { progress, read_bytes, total_bytes } = &mut *self.reading;
        *read_bytes += count as u64;
        progress.show_reading(*read_bytes, *total_bytes);
        Ok(count)
    }
}
