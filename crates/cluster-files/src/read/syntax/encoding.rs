//! Turns bytes into text, for all files that the program and "Check your cluster" read. Operators'
//! tools write UTF-8, UTF-16 with its byte order mark, and GBK.

use std::io::{self, Read};

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Decoder, Encoding, GBK, UTF_8, UTF_16LE, WINDOWS_1250, WINDOWS_1252};

/// How many bytes are decoded at a time, and examined to detect their encoding.
const CHUNK_BYTES: u64 = 1 << 16;

/// The no-break spaces that mail, chat and wiki pages put in place of spaces.
const NO_BREAK_SPACES: [char; 3] = ['\u{A0}', '\u{2007}', '\u{202F}'];

/// Files that were joined have this mark in their middle too.
const BYTE_ORDER_MARK: char = '\u{FEFF}';
const ZERO_WIDTH_SPACE: char = '\u{200B}';

/// Decodes a whole file. `None` if it is garbled.
pub fn decode(bytes: &[u8]) -> Option<String> {
    let (text, encoding, has_errors) = detect(bytes).decode(bytes);
    let is_garbled = has_errors || text.contains('\0') || ends_with_appended_line(encoding, bytes);
    (!is_garbled).then(|| text.replace(BYTE_ORDER_MARK, ""))
}

/// Decodes a file in which only the ASCII matters, such as a topology, so that its comments may be
/// in any encoding. `None` if it is no text, or if some of its ASCII would be lost.
pub fn decode_ascii(bytes: &[u8]) -> Option<String> {
    let (text, encoding, _has_errors) = UTF_8.decode(bytes);
    let is_garbled = text.contains('\0') || ends_with_appended_line(encoding, bytes);
    (!is_garbled).then(|| text.replace(BYTE_ORDER_MARK, ""))
}

/// Decodes the beginning of a file, which may end within a character.
pub fn decode_beginning(head: &[u8]) -> String {
    detect(head).decode(head).0.into_owned()
}

/// GBK, or else UTF-8. A byte order mark overrides that in the decoder. The detector's other
/// guesses are too uncertain, so such a file is read as UTF-8, and fails.
fn detect(bytes: &[u8]) -> &'static Encoding {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, false);
    // A few Chinese characters fit many encodings, so the detector needs the hint `cn`. But with
    // that hint, it also takes accented Latin letters for GBK.
    let guess = |country| detector.guess(country, Utf8Detection::Allow);
    let is_latin = [WINDOWS_1250, WINDOWS_1252].contains(&guess(None));
    if guess(Some(b"cn")) == GBK && !is_latin { GBK } else { UTF_8 }
}

/// Whether UTF-16 ends with a line feed of one byte, as after another program has appended to a
/// file of Windows PowerShell. The decoder accepts the appended bytes, as other characters.
fn ends_with_appended_line(encoding: &'static Encoding, bytes: &[u8]) -> bool {
    encoding == UTF_16LE && bytes.ends_with(b"\n")
}

/// Whether a file begins with a byte order mark.
pub(crate) fn has_byte_order_mark(head: &[u8]) -> bool {
    Encoding::for_bom(head).is_some()
}

/// Converts an input of any size to UTF-8, without no-break spaces and invisible characters. The
/// input passes through undecoded for as long as it is ASCII.
pub(crate) struct DecodingReader<'a> {
    input: &'a mut dyn Read,
    decoder: Option<Decoder>,
    /// Decoded text that has not been read yet.
    text: io::Cursor<String>,
    has_ended: bool,
    /// Whether lines end with a carriage return alone, as Excel for Mac can write them.
    has_bare_returns: bool,
    /// Whether some bytes so far were no text: zeros, or bytes that the encoding does not allow.
    pub(crate) is_garbled: bool,
}

impl DecodingReader<'_> {
    /// Creates a reader for `input`. `head` is a copy of its first bytes, which show how its lines
    /// end.
    pub(crate) fn new<'a>(head: &[u8], input: &'a mut dyn Read) -> DecodingReader<'a> {
        // Lines end with a bare carriage return if the head has one, but no line feed. Ignore the
        // last three bytes: CR LF takes four bytes in UTF-16, so the LF may lie beyond the head.
        let searched = &head[..head.len().saturating_sub(3)];
        let has_bare_returns = searched.contains(&b'\r') && !head.contains(&b'\n');
        DecodingReader {
            input,
            decoder: None,
            text: io::Cursor::default(),
            has_ended: false,
            has_bare_returns,
            is_garbled: false,
        }
    }

    /// Decodes `bytes` and the next chunk of the input into `self.text`. The first call detects
    /// the encoding.
    fn decode_chunk(&mut self, mut bytes: Vec<u8>) -> io::Result<()> {
        let bytes_read = self.input.take(CHUNK_BYTES).read_to_end(&mut bytes)?;
        self.has_ended = bytes_read < CHUNK_BYTES as usize;

        let decoder = self.decoder.get_or_insert_with(|| detect(&bytes).new_decoder());
        let capacity = decoder.max_utf8_buffer_length(bytes.len()).expect("a chunk is small");
        let mut text = String::with_capacity(capacity);
        // A copy of a growing log can end within a character, so no chunk is marked as the last.
        let (_, _, has_errors) = decoder.decode_to_string(&bytes, &mut text, false);
        self.is_garbled |= has_errors
            || text.contains('\0')
            || (self.has_ended && ends_with_appended_line(decoder.encoding(), &bytes));

        if !text.is_ascii() {
            text = text.replace(NO_BREAK_SPACES, " ");
            text = text.replace([BYTE_ORDER_MARK, ZERO_WIDTH_SPACE], "");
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
                self.is_garbled |= buffer[..length].contains(&0);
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
