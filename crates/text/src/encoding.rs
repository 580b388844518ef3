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
    /// Detects the encoding of a whole file.
    pub fn detect(bytes: &[u8]) -> Encoding {
        Encoding::utf16(bytes).unwrap_or_else(|| Encoding::utf8_or_gbk(bytes))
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
