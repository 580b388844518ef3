//! Unpacks gzip, tar and zip in memory. Nothing is written to a disk, so the paths in an archive
//! are only names.

use std::cell::Cell;
use std::io::{self, Read};

use flate2::read::{DeflateDecoder, MultiGzDecoder};
use rawzip::{CompressionMethod, ZipArchive};

use super::{Reader, file, printable};
use crate::Problem;
use crate::problem::ArchiveFault;

/// How many bytes one given file may unpack to.
pub(crate) const UNPACKED_BYTES: u64 = 4 << 30;
/// The largest zip file. Its directory is at its end, so it is held in memory.
pub(crate) const ZIP_BYTES: u64 = 256 << 20;
/// How many files one given file may contain.
pub(crate) const FILES: u64 = 10_000;
/// How many layers there may be. A `.log.gz` in a `.tar.gz` in a `.zip` has four.
pub(crate) const LAYERS: usize = 4;

/// One block of tar, which has the last of all signatures.
const HEAD: u64 = 512;

/// What is left of the limits while one given file is read.
struct Budget {
    bytes: Cell<u64>,
    files: Cell<u64>,
    /// The first fault that is known by name. Decoders pass errors on as plain `io::Error`s.
    fault: Cell<Option<ArchiveFault>>,
}

impl Budget {
    fn fail(&self, fault: ArchiveFault) -> io::Error {
        self.fault.set(self.fault.get().or(Some(fault)));
        io::ErrorKind::InvalidData.into()
    }
}

/// Counts unpacked bytes against the budget.
struct Limited<'a, R>(R, &'a Budget);

impl<R: Read> Read for Limited<'_, R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let Limited(input, budget) = self;
        let length = input.read(buffer)?;
        let left = budget.bytes.get().checked_sub(length as u64);
        budget.bytes.set(left.ok_or_else(|| budget.fail(ArchiveFault::TooLarge))?);
        Ok(length)
    }
}

/// Reads a file, or the files in it. A fault of an archive becomes a [`Problem`].
pub(super) fn read(all: &mut Reader, name: &str, input: &mut dyn Read) -> io::Result<()> {
    read_within(all, name, input, UNPACKED_BYTES)
}

fn read_within(all: &mut Reader, name: &str, input: &mut dyn Read, bytes: u64) -> io::Result<()> {
    let budget = Budget { bytes: bytes.into(), files: FILES.into(), fault: None.into() };
    Unpacking { all, budget: &budget }.any(name, input, 0)
}

struct Unpacking<'a> {
    all: &'a mut Reader,
    budget: &'a Budget,
}

impl Unpacking<'_> {
    /// Reads a file that `layers` archives are around.
    fn any(&mut self, name: &str, input: &mut dyn Read, layers: usize) -> io::Result<()> {
        let mut head = Vec::new();
        input.take(HEAD).read_to_end(&mut head)?;
        let input = &mut head.as_slice().chain(input);
        let unpack = match head.as_slice() {
            [0x1F, 0x8B, ..] => Self::gzip,
            [b'P', b'K', 3, 4, ..] => Self::zip,
            _ if matches!(head.get(257..263), Some(b"ustar\0" | b"ustar "))
                && head.contains(&0) =>
            {
                Self::tar
            }
            _ => return file::read(self.all, name, &head, input),
        };
        if layers == LAYERS {
            return Err(self.budget.fail(ArchiveFault::TooDeep));
        }
        let files = self.all.files.len();
        match unpack(self, name, input, layers + 1) {
            Err(_) if layers == 0 => {
                let fault = self.budget.fault.get().unwrap_or(ArchiveFault::Damaged);
                self.all.snapshot.problems.push(Problem::Archive { file: name.to_owned(), fault });
                Ok(())
            }
            Ok(()) if self.all.files.len() == files => {
                file::read(self.all, name, &[], &mut io::empty())
            }
            result => result,
        }
    }

    fn gzip(&mut self, name: &str, input: &mut dyn Read, layers: usize) -> io::Result<()> {
        let mut unpacked = Limited(MultiGzDecoder::new(input), self.budget);
        self.any(name, &mut unpacked, layers)?;
        // The checksum comes last, and tar stops reading before it.
        io::copy(&mut unpacked, &mut io::sink()).map(drop)
    }

    fn tar(&mut self, name: &str, input: &mut dyn Read, layers: usize) -> io::Result<()> {
        // The crate holds a long path in memory whatever its length, so headers are taken raw.
        let mut long_path = Vec::new();
        let mut archive = tar::Archive::new(input);
        for entry in archive.entries()?.raw(true) {
            let mut entry = entry?;
            let kind = entry.header().entry_type();
            if kind.is_gnu_longname() {
                long_path.clear();
                entry.take(4_096).read_to_end(&mut long_path)?;
                long_path.pop_if(|last| *last == 0);
                continue;
            }
            let mut path = std::mem::take(&mut long_path);
            if path.is_empty() {
                path = entry.header().path_bytes().into_owned();
            }
            if kind.is_file() {
                self.member(name, &path, &mut entry, layers)?;
            }
        }
        // A whole archive ends with two empty blocks, of which the crate has read one.
        archive.into_inner().read_exact(&mut [0; HEAD as usize])
    }

    fn zip(&mut self, name: &str, input: &mut dyn Read, layers: usize) -> io::Result<()> {
        let mut bytes = Vec::new();
        if ZIP_BYTES < input.take(ZIP_BYTES + 1).read_to_end(&mut bytes)? as u64 {
            return Err(self.budget.fail(ArchiveFault::ZipTooLarge));
        }
        let archive = ZipArchive::from_slice(&bytes).map_err(io::Error::other)?;
        for header in archive.entries() {
            let header = header.map_err(io::Error::other)?;
            if header.is_dir() {
                continue;
            }
            let entry = archive.get_entry(header.wayfinder()).map_err(io::Error::other)?;
            let unpacked: Box<dyn Read> = match header.compression_method() {
                _ if header.flags().is_encrypted() => {
                    return Err(self.budget.fail(ArchiveFault::Unsupported));
                }
                CompressionMethod::STORE => Box::new(entry.data()),
                CompressionMethod::DEFLATE => Box::new(DeflateDecoder::new(entry.data())),
                _ => return Err(self.budget.fail(ArchiveFault::Unsupported)),
            };
            let mut checked = Limited(entry.verifying_reader(unpacked), self.budget);
            self.member(name, header.file_path().as_ref(), &mut checked, layers)?;
        }
        Ok(())
    }

    fn member(
        &mut self,
        archive: &str,
        path: &[u8],
        input: &mut dyn Read,
        layers: usize,
    ) -> io::Result<()> {
        let left = self.budget.files.get().checked_sub(1);
        self.budget.files.set(left.ok_or_else(|| self.budget.fail(ArchiveFault::TooManyFiles))?);
        // Windows writes paths in the system's encoding.
        let path = super::decode(path).unwrap_or_else(|| String::from_utf8_lossy(path).into());
        let base = path.rsplit('/').next().unwrap_or_default();
        // macOS adds files of its own.
        if base.starts_with("._") || base == ".DS_Store" {
            return Ok(());
        }
        self.any(&format!("{archive}/{}", printable(path.trim_start_matches("./"))), input, layers)
    }
}

#[cfg(test)]
mod tests {
    use std::io::Read;

    use flate2::Compression;
    use flate2::read::GzEncoder;

    use super::{ArchiveFault, Problem, Reader, read_within};

    #[test]
    fn unpacking_stops_at_the_limit() {
        for (limit, is_too_large) in [(100_000, false), (99_999, true)] {
            let mut packed =
                GzEncoder::new(std::io::repeat(b' ').take(100_000), Compression::fast());
            let mut reader = Reader::default();
            read_within(&mut reader, "a.gz", &mut packed, limit).expect("memory can be read");
            let problem = Problem::Archive { file: "a.gz".into(), fault: ArchiveFault::TooLarge };
            assert_eq!(reader.finish().problems.contains(&problem), is_too_large);
        }
    }
}
