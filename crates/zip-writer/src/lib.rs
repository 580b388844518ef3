//! Writes zip archives: a story's pictures, a SCORM package, and the release for Windows.

use std::io::{self, Write};

use miniz_oxide::deflate::compress_to_vec;
use rawzip::time::UtcDateTime;
use rawzip::{CompressionMethod, ZipArchiveWriter};

/// On miniz's scale of 0 to 10.
const DEFLATE_LEVEL: u8 = 6;

/// The date of all files, in Unix time. A fixed date keeps an archive reproducible. With none, the
/// files would be of the month 0.
const FILE_DATE: i64 = 1_700_000_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ZipCompression {
    /// For files that are compressed already, such as PNG pictures.
    Store,
    Deflate,
}

/// Packs `files` in their order. Each is a path with forward slashes, and its content.
///
/// # Errors
/// If a path is too long for the format.
pub fn zip_archive(
    files: impl IntoIterator<Item = (String, Vec<u8>)>,
    compression: ZipCompression,
) -> Result<Vec<u8>, rawzip::Error> {
    let method = match compression {
        ZipCompression::Store => CompressionMethod::STORE,
        ZipCompression::Deflate => CompressionMethod::DEFLATE,
    };
    let mut archive = ZipArchiveWriter::new(Vec::new());
    for (path, content) in files {
        let header = archive.new_file(path.as_str()).compression_method(method);
        let (mut entry, checksummer) =
            header.last_modified(UtcDateTime::from_unix(FILE_DATE)).start()?;
        match compression {
            ZipCompression::Store => entry.write_all(&content)?,
            ZipCompression::Deflate => {
                entry.write_all(&compress_to_vec(&content, DEFLATE_LEVEL))?
            }
        }

        // The archive records the size and the checksum of the uncompressed content.
        let mut measured = checksummer.wrap(io::sink());
        measured.write_all(&content)?;
        let (_, size_and_checksum) = measured.finish()?;
        entry.finish(size_and_checksum)?;
    }
    archive.finish()
}

#[cfg(test)]
mod tests {
    use miniz_oxide::inflate::decompress_to_vec;

    use super::*;

    /// Reads an archive, and verifies each file's size and checksum.
    fn unpack(archive: Vec<u8>) -> Result<Vec<(String, Vec<u8>)>, rawzip::Error> {
        let archive = rawzip::ZipArchive::from_slice(archive)?;
        let mut files = Vec::new();
        for header in archive.entries() {
            let header = header?;
            let entry = archive.get_entry(header.wayfinder())?;
            let mut content = entry.data().to_vec();
            if header.compression_method() == CompressionMethod::DEFLATE {
                content = decompress_to_vec(&content).expect("it is a deflate stream");
            }
            io::copy(&mut entry.verifying_reader(content.as_slice()), &mut io::sink())?;
            let path = String::from_utf8_lossy(header.file_path().as_ref()).into_owned();
            files.push((path, content));
        }
        Ok(files)
    }

    #[test]
    fn files_unpack_as_they_were_packed() -> Result<(), rawzip::Error> {
        let files = vec![
            ("docs/手册.md".to_owned(), "the manual ".repeat(1_000).into_bytes()),
            ("empty".to_owned(), Vec::new()),
        ];

        let stored = zip_archive(files.clone(), ZipCompression::Store)?;
        let deflated = zip_archive(files.clone(), ZipCompression::Deflate)?;

        assert!(deflated.len() < stored.len() / 10, "{} bytes", deflated.len());
        assert_eq!(unpack(stored)?, files);
        assert_eq!(unpack(deflated)?, files);
        Ok(())
    }
}
