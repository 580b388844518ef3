//! Unpacks gzip, tar and zip in memory, within a budget of bytes and files. Nothing is written to
//! disk, so the paths in an archive serve only as names.

use std::cell::Cell;
use std::io::{self, Read};

use cluster_snapshot::archive_limits::{MAX_FILES, MAX_LAYERS, MAX_UNPACKED_BYTES, MAX_ZIP_BYTES};
use flate2::read::{DeflateDecoder, MultiGzDecoder};
use rawzip::{CompressionMethod, ZipArchive};

use crate::Problem;
use crate::problem::ArchiveFault;
use crate::read::{ContentKind, Reader, file, to_printable};

/// How many bytes are read to recognise a format: one tar block, as tar's signature lies furthest.
const HEAD_BYTES: u64 = 512;

/// Where a tar header has its signature, `ustar`.
const TAR_SIGNATURE: std::ops::Range<usize> = 257..263;
/// How much of a long path in a tar archive is read.
const MAX_PATH_BYTES: u64 = 4_096;

/// How much is read of a file's pax records. They have its path, times and owner.
const MAX_PAX_BYTES: u64 = 4 * MAX_PATH_BYTES;

/// A zip file with one of these entries is a document of Microsoft Office, LibreOffice or Numbers.
const OFFICE_ENTRIES: [&[u8]; 3] = [b"[Content_Types].xml", b"mimetype", b"Index/Document.iwa"];

/// The remaining limits while one input file is unpacked.
struct UnpackBudget {
    bytes_left: Cell<u64>,
    files_left: Cell<u64>,
    /// The first specific fault. It is kept here, as decoders pass on only plain `io::Error`s.
    fault: Cell<Option<ArchiveFault>>,
}

impl UnpackBudget {
    /// Records `fault` unless there was an earlier one, and returns an error that stops reading.
    fn fail(&self, fault: ArchiveFault) -> io::Error {
        self.fault.set(self.fault.get().or(Some(fault)));
        io::ErrorKind::InvalidData.into()
    }
}

/// Counts unpacked bytes against the budget.
struct BudgetedReader<'a, R>(R, &'a UnpackBudget);

impl<R: Read> Read for BudgetedReader<'_, R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let BudgetedReader(input, budget) = self;
        let length = input.read(buffer)?;
        let bytes_left = budget.bytes_left.get().checked_sub(length as u64);
        budget.bytes_left.set(bytes_left.ok_or_else(|| budget.fail(ArchiveFault::TooLarge))?);
        Ok(length)
    }
}

/// Reads a file, or each file in it if it is an archive. A faulty archive becomes a [`Problem`].
pub(crate) fn read(reader: &mut Reader, name: &str, input: &mut dyn Read) -> io::Result<()> {
    read_with_limit(reader, name, input, MAX_UNPACKED_BYTES)
}

/// Like `read`, but an archive may unpack to at most `max_bytes`.
fn read_with_limit(
    reader: &mut Reader,
    name: &str,
    input: &mut dyn Read,
    max_bytes: u64,
) -> io::Result<()> {
    let budget = UnpackBudget {
        bytes_left: max_bytes.into(),
        files_left: MAX_FILES.into(),
        fault: None.into(),
    };
    Unpacker { reader, budget: &budget }.read_file(name, input, 0)
}

/// Unpacks one input file recursively, and passes each plain file in it to the reader.
struct Unpacker<'a> {
    reader: &'a mut Reader,
    budget: &'a UnpackBudget,
}

impl Unpacker<'_> {
    /// Reads a plain file or an archive. `layers` is the number of archives around it.
    fn read_file(&mut self, name: &str, input: &mut dyn Read, layers: usize) -> io::Result<()> {
        let mut head = Vec::new();
        input.take(HEAD_BYTES).read_to_end(&mut head)?;
        // Put the head back in front, so that the file is read from its beginning.
        let input = &mut head.as_slice().chain(input);

        // A tar header is padded with zero bytes, unlike a text that happens to contain `ustar`.
        let is_tar =
            matches!(head.get(TAR_SIGNATURE), Some(b"ustar\0" | b"ustar ")) && head.contains(&0);
        // gzip and zip begin with their magic numbers.
        let unpack = match head.as_slice() {
            [0x1F, 0x8B, ..] => Self::read_gzip,
            [b'P', b'K', 3, 4, ..] => Self::read_zip,
            _ if is_tar => Self::read_tar,
            _ => return file::topology_file::read(self.reader, name, &head, input),
        };
        if layers == MAX_LAYERS {
            return Err(self.budget.fail(ArchiveFault::TooDeep));
        }

        let files_before = self.reader.file_names.len();
        match unpack(self, name, input, layers + 1) {
            // Errors travel up to the outermost archive, which reports them as one problem.
            Err(_) if layers == 0 => {
                let fault = self.budget.fault.get().unwrap_or(ArchiveFault::Damaged);
                self.reader
                    .snapshot
                    .problems
                    .push(Problem::Archive { file: name.to_owned(), fault });
                Ok(())
            }
            // An archive without any file counts as an empty file.
            Ok(()) if self.reader.file_names.len() == files_before => {
                file::read(self.reader, name, &[], &mut io::empty())
            }
            result => result,
        }
    }

    fn read_gzip(&mut self, name: &str, input: &mut dyn Read, layers: usize) -> io::Result<()> {
        let mut unpacked = BudgetedReader(MultiGzDecoder::new(input), self.budget);
        self.read_file(name, &mut unpacked, layers)?;
        // gzip's checksum comes last, and a tar archive inside is not read that far. Read the rest,
        // so that the decoder verifies the checksum.
        io::copy(&mut unpacked, &mut io::sink()).map(drop)
    }

    /// Reads each regular file of a tar archive. Fails if the archive is truncated.
    fn read_tar(&mut self, name: &str, input: &mut dyn Read, layers: usize) -> io::Result<()> {
        // The `tar` crate would load a long path of any length into memory. So iterate over raw
        // entries, where a long path is an entry of its own before its file.
        let mut long_path = Vec::new();
        let mut archive = tar::Archive::new(input);
        for entry in archive.entries()?.raw(true) {
            let mut entry = entry?;
            let kind = entry.header().entry_type();
            if kind.is_gnu_longname() {
                long_path.clear();
                entry.take(MAX_PATH_BYTES).read_to_end(&mut long_path)?;
                // The path ends with a NUL byte.
                long_path.pop_if(|last| *last == 0);
                continue;
            }
            if kind.is_pax_local_extensions() {
                let mut records = Vec::new();
                entry.take(MAX_PAX_BYTES).read_to_end(&mut records)?;
                long_path = pax_path(&records).unwrap_or_default().to_vec();
                continue;
            }

            let mut path = std::mem::take(&mut long_path);
            if path.is_empty() {
                path = entry.header().path_bytes().into_owned();
            }
            if kind.is_file() {
                self.read_entry(name, &path, &mut entry, layers)?;
            }
        }
        // A complete archive ends with two empty blocks, of which the crate has read one.
        archive.into_inner().read_exact(&mut [0; HEAD_BYTES as usize])
    }

    /// Reads each file of a zip archive, which is loaded whole because its directory comes last.
    fn read_zip(&mut self, name: &str, input: &mut dyn Read, layers: usize) -> io::Result<()> {
        let mut bytes = Vec::new();
        // Reading one byte beyond the limit shows whether the file exceeds it.
        let length = input.take(MAX_ZIP_BYTES + 1).read_to_end(&mut bytes)?;
        if length as u64 > MAX_ZIP_BYTES {
            return Err(self.budget.fail(ArchiveFault::ZipTooLarge));
        }

        let archive = ZipArchive::from_slice(&bytes).map_err(io::Error::other)?;
        for header in archive.entries() {
            let header = header.map_err(io::Error::other)?;
            if OFFICE_ENTRIES.contains(&header.file_path().as_ref()) {
                file::skip(self.reader, name, ContentKind::Office);
                return Ok(());
            }
        }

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
            let mut checked = BudgetedReader(entry.verifying_reader(unpacked), self.budget);
            self.read_entry(name, header.file_path().as_ref(), &mut checked, layers)?;
        }
        Ok(())
    }

    /// Reads one file of an archive under the name `archive/path`, and charges it to the budget.
    fn read_entry(
        &mut self,
        archive: &str,
        path: &[u8],
        input: &mut dyn Read,
        layers: usize,
    ) -> io::Result<()> {
        let files_left = self.budget.files_left.get().checked_sub(1);
        self.budget
            .files_left
            .set(files_left.ok_or_else(|| self.budget.fail(ArchiveFault::TooManyFiles))?);

        // Windows writes paths in the system's encoding.
        let path =
            crate::read::decode(path).unwrap_or_else(|| String::from_utf8_lossy(path).into());
        let file_name = path.rsplit('/').next().unwrap_or_default();
        // macOS adds metadata files to the archives that it makes.
        if file_name.starts_with("._") || file_name == ".DS_Store" {
            return Ok(());
        }
        self.read_file(
            &format!("{archive}/{}", to_printable(path.trim_start_matches("./"))),
            input,
            layers,
        )
    }
}

/// The long path among the pax records that precede a file in a tar archive.
fn pax_path(records: &[u8]) -> Option<&[u8]> {
    let mut records = tar::PaxExtensions::new(records).map_while(Result::ok);
    Some(records.find(|record| record.key_bytes() == b"path")?.value_bytes())
}

#[cfg(test)]
mod tests {
    use std::io::Read;

    use flate2::Compression;
    use flate2::read::GzEncoder;

    use super::{ArchiveFault, Problem, Reader, read_with_limit};

    #[test]
    fn unpacking_stops_at_the_limit() {
        for (limit, is_too_large) in [(100_000, false), (99_999, true)] {
            let mut packed =
                GzEncoder::new(std::io::repeat(b' ').take(100_000), Compression::fast());
            let mut reader = Reader::default();
            read_with_limit(&mut reader, "a.gz", &mut packed, limit).expect("memory can be read");
            let problem = Problem::Archive { file: "a.gz".into(), fault: ArchiveFault::TooLarge };
            assert_eq!(reader.finish().problems.contains(&problem), is_too_large);
        }
    }
}
