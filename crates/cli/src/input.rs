//! Reads a real cluster from files, folders and standard input, or from its PD.

use std::fs::{self, DirEntry, File};
use std::io::{self, BufReader, Read};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use cluster_files::{Reader, Snapshot};

use crate::progress::Progress;
use crate::snapshot::{self, Connection};

/// The snapshot from the files and PD, and an error message for each source that cannot be read.
///
/// # Errors
/// The address or the certificates for PD cannot be used.
pub(crate) fn read_with(files: &[PathBuf], pd: &Connection) -> Result<(Snapshot, Vec<String>)> {
    let mut reader = Reader::default();
    let mut unread = Vec::new();
    if pd.pd.is_some() {
        let pd = pd.open()?;
        let mut fetch = || {
            for (name, answer) in snapshot::download(&pd, &std::env::temp_dir())?.files {
                reader
                    .read(name, BufReader::new(answer))
                    .context("cannot read PD's answer again")?;
            }
            anyhow::Ok(())
        };
        unread.extend(fetch().err().map(|error| format!("{error:#}")));
    }
    unread.extend(read_files(&mut reader, files));
    Ok((reader.finish(), unread))
}

/// The snapshot from the files, and an error message for each that cannot be read.
pub(crate) fn read(files: &[PathBuf]) -> (Snapshot, Vec<String>) {
    let mut reader = Reader::default();
    let unread = read_files(&mut reader, files);
    (reader.finish(), unread)
}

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
