//! Detects a file's encoding from its bytes, so that the page and the command-line program agree on
//! it. The page then decodes with the browser's tables, and the program with a library's.

/// An encoding in which users' tools may have saved a text file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Encoding {
    /// Also the result for bytes that fit no encoding, so that decoding them fails.
    Utf8,
    /// As Windows PowerShell writes it.
    Utf16Le,
    Utf16Be,
    /// GBK and its successor, which Chinese Windows uses.
    Gb18030,
}

impl Encoding {
    /// Detects the encoding of a whole file. `None` if its parts have different encodings.
    pub fn detect(bytes: &[u8]) -> Option<Encoding> {
        let mut detector = MixedEncodingDetector::new(bytes);
        detector.scan(bytes);
        if detector.is_mixed() {
            return None;
        }
        let encoding = Encoding::utf16(bytes).unwrap_or_else(|| Encoding::utf8_or_gbk(bytes));
        if encoding == Encoding::Gb18030 && Encoding::has_chinese_utf8_line(bytes) {
            return None;
        }
        Some(encoding)
    }

    /// Whether a line is valid UTF-8 with a Chinese character. A decoder for GBK often accepts such
    /// a line, and garbles it.
    pub fn has_chinese_utf8_line(bytes: &[u8]) -> bool {
        let lines = bytes.split(|byte| *byte == b'\n');
        let mut valid_lines = lines.filter_map(|line| str::from_utf8(line).ok());
        valid_lines.any(|line| line.contains(|c| matches!(c, '\u{4E00}'..='\u{9FFF}')))
    }

    /// Detects UTF-16 at the start of a file, by its byte order mark or by the zero byte in each of
    /// two ASCII characters. `None` for other encodings.
    pub fn utf16(head: &[u8]) -> Option<Encoding> {
        match head {
            // The byte order mark of UTF-32, which begins like that of UTF-16.
            [0xFF, 0xFE, 0, 0, ..] => None,
            [0xFF, 0xFE, ..] | [1..0x80, 0, 1..0x80, 0, ..] => Some(Encoding::Utf16Le),
            [0xFE, 0xFF, ..] | [0, 1..0x80, 0, 1..0x80, ..] => Some(Encoding::Utf16Be),
            _ => None,
        }
    }

    /// Decides between UTF-8 and GBK. Damaged UTF-8 and Latin-1 are often valid GBK by accident, so
    /// this looks at which characters the bytes would be, and not only at their validity.
    pub fn utf8_or_gbk(bytes: &[u8]) -> Encoding {
        // An error without a length is only a character that is cut off at the end.
        let has_invalid_utf8 =
            str::from_utf8(bytes).is_err_and(|error| error.error_len().is_some());
        if has_invalid_utf8 && !is_mostly_utf8(bytes) && is_mostly_common_gbk(bytes) {
            Encoding::Gb18030
        } else {
            Encoding::Utf8
        }
    }

    /// The name that the WHATWG Encoding Standard gives it.
    pub fn label(self) -> &'static str {
        match self {
            Encoding::Utf8 => "utf-8",
            Encoding::Utf16Le => "utf-16le",
            Encoding::Utf16Be => "utf-16be",
            Encoding::Gb18030 => "gb18030",
        }
    }
}

/// The number of suspect bytes that prove a part in UTF-16: four characters.
const PROOF_OF_UTF16: usize = 7;

/// The number of suspect bytes that prove a part in ASCII. It is higher, because both bytes of a
/// Chinese character in UTF-16 can look like ASCII.
const PROOF_OF_ASCII: usize = 32;

/// The same number for a last line that has no other bytes, and no line break in UTF-16.
const PROOF_OF_LAST_ASCII_LINE: usize = 3;

/// Notices that only a part of a file is in UTF-16, as after Windows PowerShell's `>>` has appended
/// to a file in UTF-8. A decoder does not notice: the other part becomes valid nonsense.
///
/// The detector looks for ASCII characters of the wrong width. They have a zero byte each in
/// UTF-16, and none in UTF-8 or GBK.
pub struct MixedEncodingDetector {
    /// The kind of UTF-16 in which the file begins, if any.
    utf16: Option<Encoding>,
    /// Whether the next byte is the second of a code unit of UTF-16.
    is_inside_unit: bool,
    /// Whether all bytes since the last line feed in UTF-16 look like ASCII text.
    is_line_ascii: bool,
    /// The last two bytes, the latest first.
    last_bytes: [u8; 2],
    /// The length of the current stretch of bytes that look like the other encoding.
    suspect_bytes: usize,
}

impl MixedEncodingDetector {
    /// Creates a detector for the file that begins with `head`. It does not scan `head`.
    pub fn new(head: &[u8]) -> MixedEncodingDetector {
        MixedEncodingDetector {
            utf16: Encoding::utf16(head),
            is_inside_unit: false,
            is_line_ascii: false,
            last_bytes: [0; 2],
            suspect_bytes: 0,
        }
    }

    /// Whether the file is mixed, provided that all of it has been scanned.
    pub fn is_mixed(&self) -> bool {
        self.has_proof() || (self.is_line_ascii && self.suspect_bytes >= PROOF_OF_LAST_ASCII_LINE)
    }

    fn has_proof(&self) -> bool {
        self.suspect_bytes >= if self.utf16.is_some() { PROOF_OF_ASCII } else { PROOF_OF_UTF16 }
    }

    /// Scans the next bytes of the file.
    pub fn scan(&mut self, mut bytes: &[u8]) {
        // Without a zero byte, only the last two bytes matter. That keeps large logs quick.
        if self.utf16.is_none() && !bytes.contains(&0) {
            bytes = &bytes[bytes.len().saturating_sub(2)..];
        }
        for &byte in bytes {
            if self.has_proof() {
                return;
            }
            self.suspect_bytes = self.suspect_bytes_with(byte);
            if self.utf16.is_some() {
                self.track_utf16_line(byte);
            }
            self.last_bytes = [byte, self.last_bytes[0]];
        }
    }

    /// Follows the line feeds of a file in UTF-16, which give a short line in ASCII away.
    fn track_utf16_line(&mut self, byte: u8) {
        self.is_line_ascii &= is_text(byte);
        self.is_inside_unit = !self.is_inside_unit;
        if self.is_inside_unit {
            return;
        }

        let mut unit = [self.last_bytes[0], byte];
        if self.utf16 == Some(Encoding::Utf16Le) {
            unit.reverse();
        }
        match unit {
            [0, b'\n'] => {
                self.is_line_ascii = true;
                self.suspect_bytes = 0;
            }
            // A line feed of a single byte has become the upper half of a code unit. Otherwise
            // only Gurmukhi and Gujarati have such units.
            [b'\n', _] => self.suspect_bytes = PROOF_OF_ASCII,
            _ => {}
        }
    }

    /// The length of the suspect stretch once `byte` has followed.
    fn suspect_bytes_with(&self, byte: u8) -> usize {
        let [last, before_last] = self.last_bytes;
        if self.utf16.is_none() {
            // Text and zeros must alternate, because a crash can leave a row of zeros in a log.
            let alternates = (byte == 0 && is_text(last)) || (last == 0 && is_text(byte));
            return if alternates { self.suspect_bytes + 1 } else { 0 };
        }

        if !is_text(byte) {
            0
        } else if [last, byte] == *b"\r\n" {
            // A line break of Windows without zero bytes gives even a short line away.
            PROOF_OF_ASCII
        } else if byte == before_last {
            // A repeated character is no proof: the bytes of `═══` read as `P%P%P%`.
            self.suspect_bytes
        } else {
            self.suspect_bytes + 1
        }
    }
}

fn is_text(byte: u8) -> bool {
    byte.is_ascii_graphic() || byte.is_ascii_whitespace()
}

/// Whether, read as UTF-8, the bytes have no more errors than characters of three or more bytes,
/// such as Chinese ones.
fn is_mostly_utf8(bytes: &[u8]) -> bool {
    let mut wide_chars = 0;
    let mut errors = 0;
    for chunk in bytes.utf8_chunks() {
        wide_chars += chunk.valid().chars().filter(|c| c.len_utf8() >= 3).count();
        errors += usize::from(!chunk.invalid().is_empty());
    }
    wide_chars >= errors
}

/// Whether, read as GBK, most non-ASCII characters are common Chinese ones. Both bytes of those are
/// above 0xA0.
fn is_mostly_common_gbk(bytes: &[u8]) -> bool {
    let mut common = 0;
    let mut rare = 0;
    let mut rest = bytes.iter();
    while let Some(lead_byte) = rest.find(|byte| !byte.is_ascii()) {
        match (lead_byte, rest.next()) {
            (0xA1.., Some(0xA1..)) => common += 1,
            (_, Some(_)) => rare += 1,
            (_, None) => {}
        }
    }
    common > rare
}
