//! Text in the encodings that operators' tools write: UTF-8, UTF-16 and GBK.

use std::io::{self, Read};

use encoding_rs::{Decoder, GB18030, UTF_8, UTF_16BE, UTF_16LE};
use text::{Encoding, MixedEncodingDetector};

/// How many bytes are decoded at a time, and examined to tell GBK from UTF-8.
const CHUNK_BYTES: u64 = 1 << 16;

/// The no-break spaces that mail, chat and wiki pages put in place of spaces.
const NO_BREAK_SPACES: [char; 3] = ['\u{A0}', '\u{2007}', '\u{202F}'];
/// A byte order mark, also in the middle of joined files, and a zero-width space.
const INVISIBLE: [char; 2] = ['\u{FEFF}', '\u{200B}'];

/// Decodes a whole text in UTF-8, UTF-16 or GBK. `None` unless all of it is in one of them.
pub fn decode(bytes: &[u8]) -> Option<String> {
    let (text, has_errors) =
        encoding_tables(Encoding::detect(bytes)?).decode_with_bom_removal(bytes);
    (!has_errors).then(|| text.into_owned())
}

/// The `encoding_rs` tables for an encoding. Looking them up by label instead would link the tables
/// of every encoding into the binary.
fn encoding_tables(encoding: Encoding) -> &'static encoding_rs::Encoding {
    match encoding {
        Encoding::Utf8 => UTF_8,
        Encoding::Utf16Le => UTF_16LE,
        Encoding::Utf16Be => UTF_16BE,
        Encoding::Gb18030 => GB18030,
    }
}

fn new_decoder(encoding: Encoding) -> Decoder {
    encoding_tables(encoding).new_decoder_with_bom_removal()
}

/// Converts an input to UTF-8, without no-break spaces and invisible characters. The input passes
/// through undecoded for as long as it is ASCII.
pub(crate) struct DecodingReader<'a> {
    input: &'a mut dyn Read,
    decoder: Option<Decoder>,
    detector: MixedEncodingDetector,
    has_utf8_in_gbk: bool,
    /// Decoded text that has not been read yet.
    text: io::Cursor<String>,
    has_ended: bool,
    /// Whether lines end with a carriage return alone, as Excel for Mac can write them.
    has_bare_returns: bool,
}

impl DecodingReader<'_> {
    /// Creates a reader for `input`. `head` is a copy of its first bytes, which show whether it is
    /// UTF-16, and how its lines end.
    pub(crate) fn new<'a>(head: &[u8], input: &'a mut dyn Read) -> DecodingReader<'a> {
        let decoder = Encoding::utf16(head).map(new_decoder);
        // Lines end with a bare carriage return if the head has one, but no line feed. Ignore the
        // last three bytes: CR LF takes four bytes in UTF-16, so the LF may lie beyond the head.
        let searched = &head[..head.len().saturating_sub(3)];
        let has_bare_returns = searched.contains(&b'\r') && !head.contains(&b'\n');
        DecodingReader {
            input,
            decoder,
            detector: MixedEncodingDetector::new(head),
            has_utf8_in_gbk: false,
            text: io::Cursor::default(),
            has_ended: false,
            has_bare_returns,
        }
    }

    /// Whether the encoding has changed in the input, which makes a part of it nonsense.
    pub(crate) fn has_mixed_encodings(&self) -> bool {
        self.detector.is_mixed() || self.has_utf8_in_gbk
    }

    /// Decodes `bytes` and the next chunk of the input into `self.text`. Unless the input is
    /// UTF-16, the first call decides between UTF-8 and GBK.
    fn decode_chunk(&mut self, mut bytes: Vec<u8>) -> io::Result<()> {
        let bytes_read = self.input.take(CHUNK_BYTES).read_to_end(&mut bytes)?;
        self.has_ended = bytes_read < CHUNK_BYTES as usize;
        self.detector.scan(&bytes);

        let decoder =
            self.decoder.get_or_insert_with(|| new_decoder(Encoding::utf8_or_gbk(&bytes)));
        self.has_utf8_in_gbk |=
            decoder.encoding() == GB18030 && Encoding::has_chinese_utf8_line(&bytes);
        let capacity = decoder.max_utf8_buffer_length(bytes.len()).expect("a chunk is small");
        let mut text = String::with_capacity(capacity);
        // The capacity suffices, and invalid bytes are replaced, so the result is of no interest.
        let _ = decoder.decode_to_string(&bytes, &mut text, self.has_ended);

        if !text.is_ascii() {
            text = text.replace(NO_BREAK_SPACES, " ").replace(INVISIBLE, "");
        }
        if self.has_bare_returns {
            text = text.replace('\r', "\n");
        }
        self.text = io::Cursor::new(text);
        Ok(())
    }
}

impl Read for DecodingReader<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        // No decoder is needed until the first byte that is not ASCII.
        if self.decoder.is_none() {
            let length = self.input.read(buffer)?;
            if buffer[..length].is_ascii() {
                self.detector.scan(&buffer[..length]);
                if self.has_bare_returns {
                    for byte in buffer.iter_mut().filter(|byte| **byte == b'\r') {
                        *byte = b'\n';
                    }
                }
                return Ok(length);
            }
            self.decode_chunk(buffer[..length].to_vec())?;
        }

        // Return the decoded text, and decode further chunks when it runs out.
        loop {
            let length = self.text.read(buffer)?;
            if length != 0 || self.has_ended || buffer.is_empty() {
                return Ok(length);
            }
            self.decode_chunk(Vec::new())?;
        }
    }
}
