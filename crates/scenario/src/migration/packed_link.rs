//! Decodes the old binary link format into a run file. It shares the prefix `v1.` with the first
//! zlib format. Text is stored as *pieces*: numbers, literal words, references to recent words, and
//! phrases from a dictionary. Files call a release behavior a "knob", and a cluster was a "world".
//!
//! ```text
//! length of the rest
//! the ID of a library scenario, or the text of a scenario
//! the seed, if it is not the scenario's
//! each cluster: its release, and the behaviors that differ from it
//! each input: milliseconds since the previous one, then the input
//! the end of the run, and the moment on the screen
//! checksum
//! ```

use super::phrases::{PHRASES, arity};
use super::{behaviors, cluster_letter, library_scenario_line};

/// The number of recent words that a text can refer back to.
const RECENT_WORDS: usize = 64;
/// Longer words are not added to the recent words.
const MAX_RECENT_WORD_BYTES: usize = 40;
/// The number of phrases whose index fits into the tag byte.
const SHORT_PHRASES: usize = 157;

/// The run file in a link's bytes. `None` if they are damaged or of another format.
pub(crate) fn decode_packed_link(bytes: &[u8]) -> Option<String> {
    let mut reader = PackedLinkReader { bytes, recent_words: Vec::new(), remembered_count: 0 };
    let length = reader.read_usize()?;
    let (body, stored_checksum) = reader.bytes.split_last_chunk()?;
    if length != reader.bytes.len() || *stored_checksum != checksum(body) {
        return None;
    }

    reader.bytes = body;
    let run_file = reader.read_run_file()?;
    // Left-over bytes mean that the link is damaged.
    reader.bytes.is_empty().then_some(run_file)
}

/// 32-bit FNV-1a, folded to three bytes.
fn checksum(body: &[u8]) -> [u8; 3] {
    const OFFSET_BASIS: u32 = 0x811c_9dc5;
    const PRIME: u32 = 0x0100_0193;
    let step = |hash: u32, byte: &u8| (hash ^ u32::from(*byte)).wrapping_mul(PRIME);
    let [top, a, b, c] = body.iter().fold(OFFSET_BASIS, step).to_be_bytes();
    [a, b, c ^ top]
}

/// A cursor over a link's bytes. Its methods return `None` if the data is truncated or invalid.
/// Every item takes at least one byte, so the link's length bounds each loop.
struct PackedLinkReader<'a> {
    bytes: &'a [u8],
    /// A ring buffer of the latest literal words and large numbers.
    recent_words: Vec<String>,
    /// The number of words that have ever been added to `recent_words`.
    remembered_count: usize,
}

impl PackedLinkReader<'_> {
    /// Decodes the whole body into the text of an old run file.
    fn read_run_file(&mut self) -> Option<String> {
        // The header's lowest bit says whether a library ID or a scenario's text follows. The other
        // bits are the number of pieces in that ID or text.
        let header = self.read_varint()?;
        let is_library_id = header & 1 == 0;
        let text = self.read_text(header >> 1)?;
        let mut file = if is_library_id { library_scenario_line(&text) } else { text };

        file += "\nrun\n";
        let has_seed = self.read_varint()? != 0;
        if has_seed {
            file += &format!("seed {}\n", self.read_varint()?);
        }
        let cluster_count = self.read_varint()?;
        for _ in 0..cluster_count {
            file += &format!("world {}\n", self.read_cluster()?);
        }

        // Each time is stored as the distance from the previous input.
        let mut at = 0_u64;
        let input_count = self.read_varint()?;
        for _ in 0..input_count {
            at = at.checked_add(self.read_wide_number()?)?;
            file += &format!("at {at}ms {}\n", self.read_input()?);
        }
        file += &format!("until {}ms\n", at.checked_add(self.read_wide_number()?)?);

        // The viewed moment is stored plus one, so that zero means none.
        if let Some(viewed_at) = self.read_varint()?.checked_sub(1) {
            file += &format!("look at {viewed_at}ms\n");
        }
        Some(file)
    }

    /// Decodes a cluster into `[like] RELEASE [BEHAVIOR VALUE]…`.
    fn read_cluster(&mut self) -> Option<String> {
        // Two flag bits, and the release's number above them.
        let header = self.read_usize()?;
        let is_mixture = header & 1 != 0;
        let has_overrides = header & 2 != 0;
        let (release, _) = behaviors::RELEASES.get(header >> 2)?;

        let mut words = format!("{}{release}", if is_mixture { "like " } else { "" });
        if has_overrides {
            let override_count = self.read_varint()?;
            for _ in 0..override_count {
                let behavior = behaviors::NAMES.get(self.read_usize()?)?;
                let value = self.read_varint()?;
                words += &format!(" {behavior} {value}");
            }
        }
        Some(words)
    }

    /// Decodes a user input into the words after `at TIME`. A tag byte gives its kind.
    fn read_input(&mut self) -> Option<String> {
        Some(match usize::from(self.read_byte()?) {
            // A step's index, which a run file counts from 1.
            0 => format!("step {}", self.read_varint()?.checked_add(1)?),
            // A cluster's index, and the behaviors that it switches to.
            1 => {
                format!("knobs of {} {}", cluster_letter(self.read_usize()?)?, self.read_cluster()?)
            }
            // A command for all clusters.
            2 => self.read_counted_text()?,
            // A command for one cluster, whose index is in the tag.
            tag @ 3..128 => {
                format!("in {} {}", cluster_letter(tag - 3)?, self.read_counted_text()?)
            }
            // The short form of a command for all clusters: a verb with its usual arguments.
            tag => {
                let verb = PHRASES.get(tag - 128)?;
                format!("{verb}{}", self.read_text(arity(verb))?)
            }
        })
    }

    /// Decodes a number of pieces, and then a text of that many.
    fn read_counted_text(&mut self) -> Option<String> {
        let pieces = self.read_varint()?;
        self.read_text(pieces)
    }

    /// Decodes `piece_count` pieces and joins them. Only adjacent numbers get a space between them.
    fn read_text(&mut self, piece_count: u64) -> Option<String> {
        let mut text = String::new();
        let mut follows_number = false;
        for _ in 0..piece_count {
            let (piece, is_number) = self.read_piece()?;
            if follows_number && is_number {
                text.push(' ');
            }
            text += &piece;
            follows_number = is_number;
        }
        Some(text)
    }

    /// Decodes one piece by its tag byte. Returns its text, and whether it is a number.
    fn read_piece(&mut self) -> Option<(String, bool)> {
        let phrase = |index: usize| Some(((*PHRASES.get(index)?).to_owned(), false));
        match usize::from(self.read_byte()?) {
            // A literal word, after its length.
            0 => {
                let length = self.read_usize()?;
                let word = str::from_utf8(self.bytes.split_off(..length)?).ok()?;
                Some((self.remember_word(word.to_owned()), false))
            }
            // Any number.
            1 => {
                self.read_wide_number().map(|number| (self.remember_word(number.to_string()), true))
            }
            // The numbers 0 to 31.
            tag @ 2..34 => Some(((tag - 2).to_string(), true)),
            // A recent word.
            tag @ 34..98 => {
                let word = self.recent_words.get(tag - 34)?;
                Some((word.clone(), word.bytes().all(|byte| byte.is_ascii_digit())))
            }
            // A phrase with its index in the tag, or in the bytes that follow.
            tag @ 98..255 => phrase(tag - 98),
            _ => phrase(self.read_usize()?.checked_add(SHORT_PHRASES)?),
        }
    }

    /// Adds `word` to the recent words unless it is too long, as the encoder did, and returns it.
    fn remember_word(&mut self, word: String) -> String {
        if word.len() <= MAX_RECENT_WORD_BYTES {
            match self.recent_words.get_mut(self.remembered_count % RECENT_WORDS) {
                Some(oldest) => oldest.clone_from(&word),
                None => self.recent_words.push(word.clone()),
            }
            self.remembered_count += 1;
        }
        word
    }

    /// Decodes a number that takes one byte below 16, two bytes below 57,360, and otherwise the
    /// byte 240 and a varint.
    fn read_wide_number(&mut self) -> Option<u64> {
        // The first byte of the two-byte form has 224 values, and the second 256.
        const TWO_BYTE_LIMIT: u64 = 16 + 224 * 256;
        match u64::from(self.read_byte()?) {
            small @ 0..16 => Some(small),
            // Each longer form counts on from where the shorter one ends.
            high @ 16..240 => Some(16 + ((high - 16) << 8) + u64::from(self.read_byte()?)),
            240 => self.read_varint()?.checked_add(TWO_BYTE_LIMIT),
            _ => None,
        }
    }

    /// Decodes an unsigned LEB128 number: seven bits per byte, lowest first, with the top bit set
    /// in all bytes but the last.
    fn read_varint(&mut self) -> Option<u64> {
        let mut number = 0;
        for shift in (0..64).step_by(7) {
            let byte = self.read_byte()?;
            // Multiplying instead of shifting detects bits that do not fit into 64.
            number |= u64::from(byte & 0x7f).checked_mul(1 << shift)?;
            if byte & 0x80 == 0 {
                return Some(number);
            }
        }
        None
    }

    fn read_usize(&mut self) -> Option<usize> {
        self.read_varint()?.try_into().ok()
    }

    fn read_byte(&mut self) -> Option<u8> {
        self.bytes.split_off_first().copied()
    }
}
