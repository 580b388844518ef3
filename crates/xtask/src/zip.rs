//! Writes a zip file, the kind of archive that every Windows opens.

use std::fs::{self, File};
use std::io::Write;
use std::path::Path;

use anyhow::Result;
use flate2::{Compression, write::DeflateEncoder};
use rawzip::{CompressionMethod, ZipArchiveWriter};

use crate::folder;

/// Packs the folder `name` of `parent`, so that unpacking `archive` creates a folder of that name.
pub(crate) fn pack(parent: &Path, name: &str, archive: &Path) -> Result<()> {
    let mut zip = ZipArchiveWriter::new(File::create(archive)?);
    for file in folder::files(&parent.join(name))? {
        let path = folder::relative_path(&file, parent)?;
        let header = zip.new_file(path.as_str()).compression_method(CompressionMethod::DEFLATE);
        let (entry, checksummer) = header.start()?;

        let mut content = checksummer.wrap(DeflateEncoder::new(entry, Compression::best()));
        content.write_all(&fs::read(&file)?)?;
        let (deflater, size_and_checksum) = content.finish()?;
        deflater.finish()?.finish(size_and_checksum)?;
    }
    zip.finish()?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::io;

    use flate2::read::DeflateDecoder;

    use super::*;

    #[test]
    fn files_unpack_into_one_folder_and_have_forward_slashes() -> Result<()> {
        let parent = tempfile::tempdir()?;
        let docs = parent.path().join("release").join("docs");
        fs::create_dir_all(&docs)?;
        fs::write(docs.join("index.md"), "the manual")?;
        fs::write(docs.with_file_name("regionscope.exe"), "the program")?;
        let archive = parent.path().join("release.zip");

        pack(parent.path(), "release", &archive)?;

        let zip = rawzip::ZipArchive::from_slice(fs::read(archive)?)?;
        let mut unpacked = Vec::new();
        for header in zip.entries() {
            let header = header?;
            let entry = zip.get_entry(header.wayfinder())?;
            let text =
                io::read_to_string(entry.verifying_reader(DeflateDecoder::new(entry.data())))?;
            unpacked.push(format!("{}: {text}", str::from_utf8(header.file_path().as_ref())?));
        }
        assert_eq!(
            unpacked,
            ["release/docs/index.md: the manual", "release/regionscope.exe: the program"]
        );
        Ok(())
    }
}
