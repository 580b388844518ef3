//! Keeps a compressed copy of the lines of a log that matter, so that they can be scanned again in
//! another order. A file is read only once, and only its end, or a later file, may show that the
//! order was wrong.

use std::io::{Read, Write};
use std::num::NonZeroU64;

use flate2::Compression;
use flate2::read::DeflateDecoder;
use flate2::write::DeflateEncoder;
use sim::ids::MINUTE;

use super::log_order::{JITTER_MS, TimeSpan, disordered_until, written_order};
use crate::read::ContentKind;

/// The memory for the copies of all logs.
pub(crate) const MAX_COPY_BYTES: usize = 128 << 20;

/// How much text is compressed at a time.
const BLOCK_BYTES: usize = 256 << 10;

/// Less text than this is not worth compressing.
const MIN_BLOCK_BYTES: usize = 16 << 10;

/// The kinds of lines that the scanner tells apart, each with the letter that marks it in the copy.
const KIND_MARKS: [(ContentKind, &str); 4] = [
    (ContentKind::TikvLog, "k"),
    (ContentKind::PdLog, "p"),
    (ContentKind::Log, "l"),
    (ContentKind::Text, "t"),
];

#[derive(Default)]
pub(crate) struct LogCopy {
    /// The time of each line.
    times: Vec<Option<NonZeroU64>>,
    /// The compressed lines, each block with the number of lines up to its end.
    blocks: Vec<(usize, Vec<u8>)>,
    block_bytes: usize,
    /// The lines after the last block, each behind the mark of its kind.
    open_text: String,
    /// The routine lines at the end of `open_text`.
    stretch: Option<RoutineStretch>,
    /// For each shell command in the text, the number of lines before it. Sorting moves no line
    /// across a command.
    commands: Vec<usize>,
    pub(crate) span: Option<TimeSpan>,
    /// Whether the time has ever jumped back.
    pub(crate) has_jumped_back: bool,
    /// Whether the lines were dropped, because all copies together exceeded [`MAX_COPY_BYTES`].
    pub(crate) is_lost: bool,
}

/// Routine lines in a row. They show only that the process ran, so the first and the last are kept.
struct RoutineStretch {
    kind: ContentKind,
    first_ms: u64,
    last_ms: u64,
    /// Where the last line begins in the text, unless it is also the first.
    last_offset: Option<usize>,
}

impl RoutineStretch {
    /// Whether a line can replace the last one. A stretch is short and has one direction, so that
    /// the copy has the same jumps and gaps as the log.
    fn extends_to(&self, kind: ContentKind, time_ms: u64) -> bool {
        let (early, late) = (self.first_ms.min(time_ms), self.first_ms.max(time_ms));
        kind == self.kind && late - early < MINUTE && (early..=late).contains(&self.last_ms)
    }
}

impl LogCopy {
    /// Adds a line. `total_bytes` is the memory of all copies, including this one.
    pub(crate) fn push(
        &mut self,
        kind: ContentKind,
        text: &str,
        time_ms: Option<u64>,
        is_routine: bool,
        total_bytes: &mut usize,
    ) {
        if let Some(time) = time_ms {
            let span = self.span.get_or_insert(TimeSpan { first_ms: time, last_ms: time });
            self.has_jumped_back |= time + JITTER_MS < span.last_ms;
            *span = TimeSpan { first_ms: span.first_ms.min(time), last_ms: span.last_ms.max(time) };
        }
        if self.is_lost {
            return;
        }
        *total_bytes -= self.bytes();

        match time_ms {
            Some(time) if is_routine => self.extend_stretch(kind, time),
            Some(_) | None => self.stretch = None,
        }
        let mark = KIND_MARKS.iter().find(|(marked, _)| *marked == kind);
        self.open_text.extend([mark.map_or("t", |(_, mark)| mark), text, "\n"]);
        self.times.push(time_ms.and_then(NonZeroU64::new));
        if self.open_text.len() >= BLOCK_BYTES {
            self.compress_open_text();
        }

        if *total_bytes + self.bytes() > MAX_COPY_BYTES {
            let LogCopy { span, has_jumped_back, .. } = *self;
            *self = LogCopy { span, has_jumped_back, is_lost: true, ..LogCopy::default() };
        }
        *total_bytes += self.bytes();
    }

    /// Prepares for a routine line, by dropping the one that it replaces.
    fn extend_stretch(&mut self, kind: ContentKind, time_ms: u64) {
        match &mut self.stretch {
            Some(stretch) if stretch.extends_to(kind, time_ms) => {
                if let Some(offset) = stretch.last_offset {
                    self.open_text.truncate(offset);
                    self.times.pop();
                }
                stretch.last_ms = time_ms;
                stretch.last_offset = Some(self.open_text.len());
            }
            Some(_) | None => {
                let (first_ms, last_ms) = (time_ms, time_ms);
                self.stretch = Some(RoutineStretch { kind, first_ms, last_ms, last_offset: None });
            }
        }
    }

    /// Notes a command between the lines. Those after it may be from another machine.
    pub(crate) fn add_command(&mut self) {
        self.stretch = None;
        if self.commands.last().copied().unwrap_or(0) < self.times.len() {
            self.commands.push(self.times.len());
        }
    }

    /// Frees what memory it can after the last line.
    pub(crate) fn close(&mut self, total_bytes: &mut usize) {
        *total_bytes -= self.bytes();
        if self.open_text.len() >= MIN_BLOCK_BYTES {
            self.compress_open_text();
        }
        self.open_text.shrink_to_fit();
        self.times.shrink_to_fit();
        *total_bytes += self.bytes();
    }

    fn bytes(&self) -> usize {
        size_of_val(self.times.as_slice()) + self.block_bytes + self.open_text.len()
    }

    fn compress_open_text(&mut self) {
        let mut encoder = DeflateEncoder::new(Vec::new(), Compression::fast());
        encoder.write_all(self.open_text.as_bytes()).expect("writing to memory cannot fail");
        let mut block = encoder.finish().expect("writing to memory cannot fail");
        block.shrink_to_fit();
        self.block_bytes += block.len();
        self.blocks.push((self.times.len(), block));
        self.open_text.clear();
        self.stretch = None;
    }

    /// The indexes of the lines in the order in which they were written.
    pub(crate) fn order(&self) -> Vec<usize> {
        self.excerpt_orders().flatten().collect()
    }

    /// The latest time at which the order of the lines is unknown; `None` if it is known.
    pub(crate) fn disordered_until_ms(&self) -> Option<u64> {
        let until = |order: Vec<usize>| {
            disordered_until(order.into_iter().filter_map(|index| self.time_of(index)))
        };
        self.excerpt_orders().filter_map(until).max()
    }

    /// The order of the lines between each two commands.
    fn excerpt_orders(&self) -> impl Iterator<Item = Vec<usize>> {
        let starts = [0].into_iter().chain(self.commands.iter().copied());
        let ends = self.commands.iter().copied().chain([self.times.len()]);
        starts.zip(ends).map(|(start, end)| written_order(start..end, |index| self.time_of(index)))
    }

    fn time_of(&self, index: usize) -> Option<u64> {
        self.times[index].map(NonZeroU64::get)
    }

    /// Passes each line to `handle`, in the order of writing.
    pub(crate) fn replay(&self, mut handle: impl FnMut(ContentKind, &str)) {
        let block_of = |index: usize| self.blocks.partition_point(|(end, _)| *end <= index);
        for indexes in self.order().chunk_by(|a, b| block_of(*a) == block_of(*b)) {
            let block = block_of(indexes[0]);
            let first_index = block.checked_sub(1).map_or(0, |previous| self.blocks[previous].0);
            let text = self.text_of_block(block);
            let lines: Vec<&str> = text.split('\n').collect();
            for index in indexes {
                let (mark, line) = lines[index - first_index].split_at(1);
                let kind = KIND_MARKS.iter().find(|(_, known)| *known == mark);
                handle(kind.expect("`push` marks each line").0, line);
            }
        }
    }

    /// Decompresses a block. `open_text` counts as the block after the last.
    fn text_of_block(&self, block: usize) -> String {
        let Some((_, compressed)) = self.blocks.get(block) else { return self.open_text.clone() };
        let mut text = String::new();
        let mut decoder = DeflateDecoder::new(compressed.as_slice());
        decoder.read_to_string(&mut text).expect("the block was compressed from text");
        text
    }
}

#[cfg(test)]
mod tests {
    use super::{ContentKind, LogCopy, MAX_COPY_BYTES};

    /// Copies 20,000 lines of 200 bytes, ten for each second, the newest first.
    fn copy_of_long_log(is_routine: bool, total_bytes: &mut usize) -> LogCopy {
        let mut copy = LogCopy::default();
        for number in (1..=20_000).rev() {
            let text = format!("{number:200}");
            copy.push(ContentKind::TikvLog, &text, Some(number * 100), is_routine, total_bytes);
        }
        copy.close(total_bytes);
        copy
    }

    fn replayed_numbers(copy: &LogCopy) -> Vec<u64> {
        let mut numbers = Vec::new();
        copy.replay(|_, text| numbers.push(text.trim().parse().expect("it is a number")));
        numbers
    }

    #[test]
    fn a_flood_is_kept_whole_in_a_tenth_of_its_size() {
        let mut bytes = 0;
        let copy = copy_of_long_log(false, &mut bytes);

        assert!(replayed_numbers(&copy).into_iter().eq(1..=20_000));
        assert!(bytes < 400_000, "{bytes}");
    }

    #[test]
    fn two_routine_lines_are_kept_of_each_minute() {
        let numbers = replayed_numbers(&copy_of_long_log(true, &mut 0));

        assert_eq!((numbers[0], numbers.len(), numbers.last()), (1, 68, Some(&20_000)));
    }

    #[test]
    fn a_copy_beyond_the_limit_gives_its_memory_back() {
        let mut bytes = MAX_COPY_BYTES - 1_000;
        let copy = copy_of_long_log(false, &mut bytes);

        assert!(copy.is_lost && copy.has_jumped_back);
        assert_eq!(bytes, MAX_COPY_BYTES - 1_000);
    }
}
