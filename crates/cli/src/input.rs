//! Reads a real cluster from files, folders and standard input, or from its PD.

use std::fs::{self, DirEntry, File};
use std::io::{self, BufReader, Read};
use std::path::{Path, PathBuf};

use anyhow::Result;
use cluster_files::{Reader, Snapshot};

use crate::pd::Connection;
use crate::progress::Progress;
use crate::snapshot::Download;

/// Reads PD's answers, if there is a connection, and then the files. Returns the snapshot, and why
/// parts of it could not be read.
///
/// # Errors
/// If the connection is given wrongly.
pub(crate) fn read(
    mut reader: Reader,
    files: &[PathBuf],
    pd: Option<&Connection>,
) -> Result<(Snapshot, Vec<String>)> {
    let mut unread = Vec::new();
    if let Some(pd) = pd.filter(|connection| connection.pd.is_some()) {
        let mut download = Download::default();
        if let Err(error) = download.fetch(&pd.open()?, &std::env::temp_dir()) {
            unread.push(format!("{error:#}"));
        }
        unread.extend(download.without_health);
        for (name, answer) in download.files {
            if let Err(error) = reader.read(name, BufReader::new(answer)) {
                unread.push(format!("cannot read PD's {name} again: {error}"));
            }
        }
    }
    unread.extend(read_files(&mut reader, files));
    Ok((reader.finish(), unread))
}

/// The present, in milliseconds since the Unix epoch.
#[expect(clippy::disallowed_types, reason = "the age of real files is told, and decides nothing")]
pub(crate) fn now_ms() -> u64 {
    let passed = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH);
    passed.map_or(0, |passed| passed.as_millis() as u64)
}

/// Reads files and folders. Returns why some could not be read.
fn read_files(reader: &mut Reader, files: &[PathBuf]) -> Vec<String> {
    let mut unread = Vec::new();
    let mut found = Vec::new();
    for file in files {
        if let Err(error) = add_files(file, &mut found) {
            unread.push(format!("{}: {error}", file.display()));
        }
    }
    let size = |file: &PathBuf| fs::metadata(file).map_or(0, |file| file.len());
    let all = found.iter().map(size).sum();
    let mut reading = Reading { progress: Progress::begin(), done: 0, all };
    for file in &found {
        if let Err(error) = read_file(reader, file, &mut reading) {
            unread.push(format!("{}: {error}", file.display()));
        }
    }
    unread
}

/// A folder stands for all files in it, and in its folders.
fn add_files(path: &Path, found: &mut Vec<PathBuf>) -> io::Result<()> {
    if !path.is_dir() {
        found.push(path.to_owned());
        return Ok(());
    }
    let mut entries = fs::read_dir(path)?.collect::<io::Result<Vec<_>>>()?;
    entries.sort_by_key(DirEntry::path);
    for entry in entries {
        // A link may lead back to where it is.
        if entry.file_type()?.is_dir() {
            add_files(&entry.path(), found)?;
        } else if entry.path().is_file() {
            found.push(entry.path());
        }
    }
    Ok(())
}

fn read_file(reader: &mut Reader, path: &Path, reading: &mut Reading) -> io::Result<()> {
    if path == Path::new("-") {
        return reader.read("standard input", io::stdin().lock());
    }
    let file = Watched { file: File::open(path)?, reading };
    reader.read(&path.display().to_string(), BufReader::new(file))
}

/// How many bytes of all files have been read.
struct Reading {
    progress: Progress,
    done: u64,
    all: u64,
}

/// A file whose reading is shown.
struct Watched<'a> {
    file: File,
    reading: &'a mut Reading,
}

impl Read for Watched<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.file.read(buffer)?;
        let Reading { progress, done, all } = &mut *self.reading;
        *done += read as u64;
        progress.of_reading(*done, *all);
        Ok(read)
    }
}
