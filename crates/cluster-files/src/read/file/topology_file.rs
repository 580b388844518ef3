//! Recognizes a topology file of TiUP. It has to be read as a whole, while all other files are read
//! line by line. So a copy of each small file is kept until its lines have turned out to be of no
//! use.

use std::io::{self, Read};

use tiup_topology::{MAX_FILE_BYTES, Topology, TopologyFile, is_topology};

use crate::problem::ContentKind;
use crate::read::{Reader, decode};

/// Reads a plain file, and takes it as a topology if it is one. `head` has its first bytes.
pub(super) fn read(
    reader: &mut Reader,
    name: &str,
    head: &[u8],
    input: &mut dyn Read,
) -> io::Result<()> {
    let used_before = reader.used_files;
    let problems_before = reader.snapshot.problems.len();
    let mut input = CopyingReader { input, copy: Some(Vec::new()) };
    super::read(reader, name, head, &mut input)?;
    if reader.used_files > used_before {
        return Ok(());
    }
    let text = input.copy.and_then(|bytes| decode(&bytes));
    let Some(text) = text.filter(|text| is_topology(text)) else { return Ok(()) };

    // Its lines were never meant as answers of PD, so what was odd about them is no problem.
    reader.snapshot.problems.truncate(problems_before);
    reader.unused_files.retain(|_, files| {
        files.retain(|file| file != name);
        !files.is_empty()
    });
    let content = Topology::parse(&text);
    if content.is_err() {
        reader.unused_files.entry(ContentKind::Yaml).or_default().push(name.to_owned());
    }
    reader.snapshot.topology_files.files.push(TopologyFile { name: name.to_owned(), content });
    Ok(())
}

/// Passes a file's bytes on, and keeps a copy while it is small enough for a topology.
struct CopyingReader<'a> {
    input: &'a mut dyn Read,
    copy: Option<Vec<u8>>,
}

impl Read for CopyingReader<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let length = self.input.read(buffer)?;
        self.copy.take_if(|copy| copy.len() + length > MAX_FILE_BYTES);
        if let Some(copy) = &mut self.copy {
            copy.extend_from_slice(&buffer[..length]);
        }
        Ok(length)
    }
}
