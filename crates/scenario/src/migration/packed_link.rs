//! The binary link format, which shares the mark `v1.` with the first zlib format.
//!
//! ```text
//! length of the rest
//! the ID of a library scenario, or the text of a scenario
//! the seed, if it is not the scenario's
//! each cluster: its release, and the knobs that differ from it
//! each input: milliseconds since the previous one, then the input
//! the end of the run, and the moment on the screen
//! checksum
//! ```

use super::phrases::{PHRASES, arity};
use super::{cluster_letter, knobs, library_scenario};

/// The number of recent words that a text can refer back to.
const RECENT_WORDS: usize = 64;
/// Longer words were not remembered.
const MAX_RECENT_WORD_BYTES: usize = 40;

/// The run file in a link's bytes. `None` if they are damaged or of another format.
pub(crate) fn unpack(bytes: &[u8]) -> Option<String> {
    let mut reader = Reader { bytes, recent: Vec::new(), remembered: 0 };
    let length = reader.index()?;
    let (body, sum) = reader.bytes.split_last_chunk()?;
    if length != reader.bytes.len() || *sum != checksum(body) {
        return None;
    }
    reader.bytes = body;
    reader.run_file().filter(|_| reader.bytes.is_empty())
}

/// 32-bit FNV-1a, folded to three bytes.
fn checksum(body: &[u8]) -> [u8; 3] {
    let step = |hash: u32, byte: &u8| (hash ^ u32::from(*byte)).wrapping_mul(0x0100_0193);
    let [top, a, b, c] = body.iter().fold(0x811c_9dc5, step).to_be_bytes();
    [a, b, c ^ top]
}

/// Every item takes at least one byte, so the link's length bounds each loop.
struct Reader<'a> {
    bytes: &'a [u8],
    /// A ring of the words that were spelled out last.
    recent: Vec<String>,
    remembered: usize,
}

impl Reader<'_> {
    fn run_file(&mut self) -> Option<String> {
        let head = self.varint()?;
        let text = self.text(head >> 1)?;
        let mut file = if head & 1 == 0 { library_scenario(&text) } else { text };
        file += "\nrun\n";
        if self.varint()? != 0 {
            file += &format!("seed {}\n", self.varint()?);
        }
        for _ in 0..self.varint()? {
            file += &format!("world {}\n", self.cluster()?);
        }
        let mut at = 0_u64;
        for _ in 0..self.varint()? {
            at = at.checked_add(self.wide_number()?)?;
            file += &format!("at {at}ms {}\n", self.input()?);
        }
        file += &format!("until {}ms\n", at.checked_add(self.wide_number()?)?);
        if let Some(looked_at) = self.varint()?.checked_sub(1) {
            file += &format!("look at {looked_at}ms\n");
        }
        Some(file)
    }

    fn cluster(&mut self) -> Option<String> {
        let head = self.index()?;
        let (is_mixture, has_knobs) = (head & 1 != 0, head & 2 != 0);
        let (release, _) = knobs::RELEASES.get(head >> 2)?;
        let mut words = format!("{}{release}", if is_mixture { "like " } else { "" });
        if has_knobs {
            for _ in 0..self.varint()? {
                words += &format!(" {} {}", knobs::NAMES.get(self.index()?)?, self.varint()?);
            }
        }
        Some(words)
    }

    fn input(&mut self) -> Option<String> {
        Some(match usize::from(self.byte()?) {
            0 => format!("step {}", self.varint()?.checked_add(1)?),
            1 => format!("knobs of {} {}", cluster_letter(self.index()?)?, self.cluster()?),
            2 => self.counted_text()?,
            tag @ 3..128 => format!("in {} {}", cluster_letter(tag - 3)?, self.counted_text()?),
            // A command for all clusters, with its usual number of arguments.
            tag => {
                let verb = PHRASES.get(tag - 128)?;
                format!("{verb}{}", self.text(arity(verb))?)
            }
        })
    }

    fn counted_text(&mut self) -> Option<String> {
        let pieces = self.varint()?;
        self.text(pieces)
    }

    fn text(&mut self, pieces: u64) -> Option<String> {
        let (mut text, mut follows_number) = (String::new(), false);
        for _ in 0..pieces {
            let (piece, is_number) = self.piece()?;
            if follows_number && is_number {
                text.push(' ');
            }
            text += &piece;
            follows_number = is_number;
        }
        Some(text)
    }

    /// A piece of text, and whether it is a number.
    fn piece(&mut self) -> Option<(String, bool)> {
        let phrase = |index: usize| Some(((*PHRASES.get(index)?).to_owned(), false));
        match usize::from(self.byte()?) {
            // A word that is spelled out.
            0 => {
                let length = self.index()?;
                let word = str::from_utf8(self.bytes.split_off(..length)?).ok()?;
                Some((self.remember(word.to_owned()), false))
            }
            // Any number, and the numbers 0 to 31.
            1 => self.wide_number().map(|number| (self.remember(number.to_string()), true)),
            tag @ 2..34 => Some(((tag - 2).to_string(), true)),
            // A recent word.
            tag @ 34..98 => {
                let word = self.recent.get(tag - 34)?;
                Some((word.clone(), word.bytes().all(|byte| byte.is_ascii_digit())))
            }
            // The first 157 phrases, and the others.
            tag @ 98..255 => phrase(tag - 98),
            _ => phrase(self.index()?.checked_add(157)?),
        }
    }

    fn remember(&mut self, word: String) -> String {
        if word.len() <= MAX_RECENT_WORD_BYTES {
            match self.recent.get_mut(self.remembered % RECENT_WORDS) {
                Some(oldest) => oldest.clone_from(&word),
                None => self.recent.push(word.clone()),
            }
            self.remembered += 1;
        }
        word
    }

    /// One byte below 16, two bytes below 57,360, or else a mark and a varint.
    fn wide_number(&mut self) -> Option<u64> {
        match u64::from(self.byte()?) {
            small @ 0..16 => Some(small),
            high @ 16..240 => Some(16 + ((high - 16) << 8) + u64::from(self.byte()?)),
            240 => self.varint()?.checked_add(57_360),
            _ => None,
        }
    }

    /// Unsigned LEB128.
    fn varint(&mut self) -> Option<u64> {
        let mut number = 0;
        for shift in (0..64).step_by(7) {
            let byte = self.byte()?;
            number |= u64::from(byte & 127).checked_mul(1 << shift)?;
            if byte < 128 {
                return Some(number);
            }
        }
        None
    }

    fn index(&mut self) -> Option<usize> {
        self.varint()?.try_into().ok()
    }

    fn byte(&mut self) -> Option<u8> {
        self.bytes.split_off_first().copied()
    }
}
