//! Recognizes a topology file of TiUP. It has to be read as a whole, while all other files are read
//! line by line. So a copy of each file's beginning is kept while its lines are read.

use std::io::{self, Read};

use tiup_topology::{ErrorCause, MAX_FILE_BYTES, Topology, TopologyFile, is_topology};

use crate::problem::ContentKind;
use crate::read::{Reader, decode_ascii};

/// Reads a plain file, and takes it as a topology if it is one. `head` has its first bytes.
pub(super) fn read(
    reader: &mut Reader,
    name: &str,
    head: &[u8],
    input: &mut dyn Read,
) -> io::Result<()> {
    let used_before = reader.used_files;
    let problems_before = reader.snapshot.problems.len();
    let mut input = CopyingReader { input, copy: Vec::new(), is_cut: false };
    super::read(reader, name, head, &mut input)?;
    let has_other_content = reader.used_files > used_before;
    if has_other_content && input.is_cut {
        return Ok(());
    }
    let Some(text) = decode_ascii(&input.copy).filter(|text| is_topology(text)) else {
        return Ok(());
    };
    let content =
        if input.is_cut { Err(ErrorCause::FileTooLarge.into()) } else { Topology::parse(&text) };
    let file = TopologyFile { name: name.to_owned(), content };

    // A copy from a terminal may go on with the output of `tiup cluster display`. But a file with
    // the answers of PD that only quotes some lines of a topology is not a broken topology.
    if has_other_content {
        if file.content.is_ok() {
            reader.snapshot.topology_files.files.push(file);
        }
        return Ok(());
    }

    // Its lines were never meant as answers of PD, so what was odd about them is no problem.
    reader.snapshot.problems.truncate(problems_before);
    reader.unused_files.retain(|_, files| {
        files.retain(|file| file != name);
        !files.is_empty()
    });
    if file.content.is_err() {
        reader.unused_files.entry(ContentKind::Yaml).or_default().push(name.to_owned());
    }
    reader.snapshot.topology_files.files.push(file);
    Ok(())
}

/// Passes a file's bytes on, and keeps a copy of as many as a topology may have.
struct CopyingReader<'a> {
    input: &'a mut dyn Read,
    copy: Vec<u8>,
    is_cut: bool,
}

impl Read for CopyingReader<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let length = self.input.read(buffer)?;
        let room = MAX_FILE_BYTES - self.copy.len();
        self.copy.extend_from_slice(&buffer[..length.min(room)]);
        self.is_cut |= length > room;
        Ok(length)
    }
}
