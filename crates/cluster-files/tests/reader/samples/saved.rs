//! Writes a result of SQL or a text as clients, editors and archivers save it.

use std::io::Read;

use flate2::read::{DeflateEncoder, GzEncoder};
use flate2::{Compression, Crc};
use serde_json::{Map, Value, json};
use sim::prng::Prng;

/// A result: the names of the columns, then the rows.
pub(crate) type Rows = Vec<Vec<String>>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Form {
    Boxed,
    Markdown,
    Stacked,
    Separated {
        separator: char,
        quotes_all: bool,
    },
    JsonRows,
    JsonLines,
    /// An object with the query for the name of the rows.
    JsonByQuery,
}

pub(crate) const FORMS: [Form; 11] = [
    Form::Boxed,
    Form::Markdown,
    Form::Stacked,
    Form::Separated { separator: '\t', quotes_all: false },
    Form::Separated { separator: ',', quotes_all: false },
    Form::Separated { separator: ',', quotes_all: true },
    Form::Separated { separator: ';', quotes_all: false },
    Form::Separated { separator: '|', quotes_all: true },
    Form::JsonRows,
    Form::JsonLines,
    Form::JsonByQuery,
];

pub(crate) fn printed(all: &Rows, form: Form) -> String {
    let (columns, rows) = all.split_first().expect("a result has a header");
    let lines = |rows: &[Vec<String>], line: &dyn Fn(&Vec<String>) -> String| {
        rows.iter().map(|row| line(row) + "\n").collect::<String>()
    };
    let object = |row: &Vec<String>| {
        let value = |cell: &String| match cell.parse::<u64>() {
            _ if cell == "NULL" => Value::Null,
            Ok(number) if cell.len() < 10 => json!(number),
            Ok(_) | Err(_) => json!(cell),
        };
        columns.iter().cloned().zip(row.iter().map(value)).collect::<Map<_, _>>()
    };
    let objects = || rows.iter().map(object).collect::<Vec<_>>();
    match form {
        Form::Boxed => {
            let rule = format!("+{}\n", "---+".repeat(columns.len()));
            let line = |row: &Vec<String>| format!("| {} |", row.join(" | "));
            let count = rows.len();
            format!(
                "{rule}{}\n{rule}{}{rule}{count} rows in set\n",
                line(columns),
                lines(rows, &line)
            )
        }
        Form::Markdown => {
            let line = |row: &Vec<String>| {
                row.iter().fold("|".to_owned(), |line, cell| line + &cell.replace('|', "\\|") + "|")
            };
            format!("{}\n|{}\n{}", line(columns), ":---|".repeat(columns.len()), lines(rows, &line))
        }
        Form::Stacked => {
            let stacked = |(at, row): (usize, &Vec<String>)| {
                let cells = columns.iter().zip(row).map(|(name, it)| format!("{name:>20}: {it}\n"));
                format!("****** {}. row ******\n{}", at + 1, cells.collect::<String>())
            };
            rows.iter().enumerate().map(stacked).collect()
        }
        Form::Separated { separator, quotes_all } => {
            let cell = |cell: &String| match quotes_all || cell.contains([separator, '"']) {
                true => format!("\"{}\"", cell.replace('"', "\"\"")),
                false => cell.clone(),
            };
            lines(all, &|row| row.iter().map(cell).collect::<Vec<_>>().join(&separator.to_string()))
        }
        Form::JsonRows => format!("{:#}\n", json!(objects())),
        Form::JsonLines => lines(rows, &|row| json!(object(row)).to_string()),
        Form::JsonByQuery => format!("{:#}\n", json!({ "select * from t": objects() })),
    }
}

/// The text with other line ends or spaces, or in another encoding.
pub(crate) fn encoded(text: &str, prng: &mut Prng) -> Vec<u8> {
    let text = if prng.below(2) == 0 { text.replace('\n', "\r\n") } else { text.to_owned() };
    let utf16 = |text: &str, unit: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(unit).collect();
    match prng.below(8) {
        0 => utf16(&format!("\u{FEFF}{text}"), u16::to_le_bytes),
        1 => utf16(&format!("\u{FEFF}{text}"), u16::to_be_bytes),
        2 | 3 => encoding_rs::GBK.encode(&text).0.into_owned(),
        4 => format!("\u{FEFF}{text}").into_bytes(),
        5 => text.replace(' ', "\u{A0}").into_bytes(),
        6 => text.trim_end_matches(['\r', '\n']).as_bytes().to_vec(),
        _ => text.into_bytes(),
    }
}

/// The files in one archive.
pub(crate) fn packed(files: &[(&str, &[u8])], prng: &mut Prng) -> Vec<u8> {
    match prng.below(4) {
        0 => tar(files),
        1 => gzip(&tar(files)),
        2 => zip(files),
        _ => zip(&[("inner.tar.gz", &gzip(&tar(files)))]),
    }
}

fn all_of(mut input: impl Read) -> Vec<u8> {
    let mut bytes = Vec::new();
    input.read_to_end(&mut bytes).expect("memory can be read");
    bytes
}

pub(crate) fn gzip(bytes: &[u8]) -> Vec<u8> {
    all_of(GzEncoder::new(bytes, Compression::fast()))
}

pub(crate) fn tar(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut archive = tar::Builder::new(Vec::new());
    for (name, bytes) in files {
        let mut header = tar::Header::new_gnu();
        header.set_size(bytes.len() as u64);
        archive.append_data(&mut header, name, *bytes).expect("memory can be written");
    }
    archive.into_inner().expect("memory can be written")
}

/// Written field by field, so that the reader's library does not check itself.
pub(crate) fn zip(files: &[(&str, &[u8])]) -> Vec<u8> {
    let (mut archive, mut directory) = (Vec::new(), Vec::new());
    for (name, bytes) in files {
        let (data, mut crc) =
            (all_of(DeflateEncoder::new(*bytes, Compression::fast())), Crc::new());
        crc.update(bytes);
        let sizes = [crc.sum(), data.len() as u32, bytes.len() as u32, name.len() as u32];
        let fields =
            [&[20, 0, 0, 0, 8, 0, 0, 0, 33, 0], sizes.map(u32::to_le_bytes).as_flattened()]
                .concat();
        let offset = (archive.len() as u32).to_le_bytes();
        directory.extend(
            [b"PK\x01\x02\x14\0", &fields[..], &[0; 10], &offset, name.as_bytes()].concat(),
        );
        archive.extend([b"PK\x03\x04", &fields[..], name.as_bytes(), &data].concat());
    }
    let count = (files.len() as u16).to_le_bytes();
    let place = [directory.len(), archive.len()].map(|it| (it as u32).to_le_bytes());
    [
        &archive,
        &directory,
        &b"PK\x05\x06\0\0\0\0"[..],
        &count,
        &count,
        place.as_flattened(),
        &[0; 2],
    ]
    .concat()
}
