//! Tells the encoding of a file from its bytes, so that the page and the program read it alike.
//! The page then decodes with the browser's tables, and the program with a library's.

/// An encoding in which people's tools save text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Encoding {
    /// Also the answer for bytes that fit no encoding, so that decoding them fails.
    Utf8,
    /// As Windows PowerShell writes it.
    Utf16Le,
    Utf16Be,
    /// GBK and its successor, which Chinese Windows uses.
    Gb18030,
}

impl Encoding {
    /// The encoding of a whole file.
    pub fn of(bytes: &[u8]) -> Encoding {
        Encoding::utf16(bytes).unwrap_or_else(|| Encoding::utf8_or_gbk(bytes))
    }

    /// UTF-16, by its byte order mark or by the zero in every other byte of ASCII characters.
    pub fn utf16(head: &[u8]) -> Option<Encoding> {
        match head {
            [0xFF, 0xFE, 0, 0, ..] => None,
            [0xFF, 0xFE, ..] | [1..0x80, 0, 1..0x80, 0, ..] => Some(Encoding::Utf16Le),
            [0xFE, 0xFF, ..] | [0, 1..0x80, 0, 1..0x80, ..] => Some(Encoding::Utf16Be),
            _ => None,
        }
    }

    /// Damaged UTF-8 and Latin-1 are often valid GBK by accident, so validity does not decide.
    pub fn utf8_or_gbk(bytes: &[u8]) -> Encoding {
        if str::from_utf8(bytes).err().is_none_or(|error| error.error_len().is_none()) {
            return Encoding::Utf8;
        }
        let (mut wide, mut errors) = (0, 0);
        for chunk in bytes.utf8_chunks() {
            wide += chunk.valid().chars().filter(|c| 2 < c.len_utf8()).count();
            errors += usize::from(!chunk.invalid().is_empty());
        }
        // Both bytes of the common Chinese characters are above 0xA0.
        let (mut common, mut rare, mut rest) = (0, 0, bytes.iter());
        while let Some(lead) = rest.find(|byte| !byte.is_ascii()) {
            match (lead, rest.next()) {
                (0xA1.., Some(0xA1..)) => common += 1,
                (_, Some(_)) => rare += 1,
                (_, None) => {}
            }
        }
        if wide < errors && rare < common { Encoding::Gb18030 } else { Encoding::Utf8 }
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
