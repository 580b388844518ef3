//! The bytes of one file or paste, a buffer at a time.

use std::io::{self, Read};

/// How much of a line [`Source::rest_of_line`] shows: enough to tell what the line is.
const HEAD: usize = 1 << 10;
/// The longest row of a table.
const LINE: usize = 1 << 16;

/// The bytes of one input, read once from the front; never more than a buffer of them is held.
pub(super) struct Source<'a> {
    input: &'a mut dyn Read,
    buffer: Vec<u8>,
    /// The next byte, and the end of what was read into the buffer.
    at: usize,
    end: usize,
    line: u64,
    /// Whether only blanks have been read of the present line.
    fresh: bool,
    /// What ended the input early.
    error: Option<io::Error>,
}

impl Source<'_> {
    pub(super) fn new(input: &mut dyn Read) -> Source<'_> {
        let buffer = vec![0; 1 << 16];
        Source { input, buffer, at: 0, end: 0, line: 1, fresh: true, error: None }
    }

    /// The line that the next byte is in, counted from 1.
    pub(super) fn line(&self) -> u64 {
        self.line
    }

    /// Whether only blanks have been read of this line.
    pub(super) fn is_at_line_start(&self) -> bool {
        self.fresh
    }

    /// What ended the input early, if anything did.
    pub(super) fn finish(self) -> io::Result<()> {
        self.error.map_or(Ok(()), Err)
    }

    /// The next byte; `None` at the end.
    #[inline]
    pub(super) fn peek(&mut self) -> Option<u8> {
        if self.at == self.end && !self.refill() {
            return None;
        }
        Some(self.buffer[self.at])
    }

    /// Passes over the byte that [`Source::peek`] showed.
    #[inline]
    pub(super) fn skip(&mut self) {
        match self.buffer[self.at] {
            b'\n' => {
                self.line += 1;
                self.fresh = true;
            }
            b' ' | b'\t' | b'\r' => {}
            _ => self.fresh = false,
        }
        self.at += 1;
    }

    /// Passes over bytes of this line while they are as asked, and hands them out in pieces.
    #[inline]
    pub(super) fn take_while(
        &mut self,
        is_wanted: impl Fn(u8) -> bool,
        mut take: impl FnMut(&[u8]),
    ) {
        while self.peek().is_some() {
            let rest = &self.buffer[self.at..self.end];
            let is_other = |byte: &u8| *byte == b'\n' || !is_wanted(*byte);
            let length = rest.iter().position(is_other).unwrap_or(rest.len());
            take(&rest[..length]);
            self.fresh = self.fresh && length == 0;
            self.at += length;
            if self.at < self.end {
                return;
            }
        }
    }

    /// The rest of the present line, or its first kilobyte; nothing is passed over.
    pub(super) fn rest_of_line(&mut self) -> &[u8] {
        while self.end - self.at < HEAD && !self.buffer[self.at..self.end].contains(&b'\n') {
            if !self.refill() {
                break;
            }
        }
        let seen = &self.buffer[self.at..self.end.min(self.at + HEAD)];
        seen.split(|byte| *byte == b'\n').next().unwrap_or_default()
    }

    /// Whether the input ends in this line, without a line break. A long line is not examined.
    pub(super) fn is_in_last_line(&mut self) -> bool {
        let length = self.rest_of_line().len();
        length < HEAD && self.at + length == self.end
    }

    /// The beginning of the next line, if the present one ends here; nothing is passed over.
    pub(super) fn next_line(&mut self) -> &[u8] {
        while self.end - self.at < HEAD && self.refill() {}
        let seen = &self.buffer[self.at..self.end.min(self.at + HEAD)];
        seen.split(|byte| *byte == b'\n').nth(1).unwrap_or_default()
    }

    /// Whether this comes next.
    pub(super) fn is_next(&mut self, text: &[u8]) -> bool {
        while self.end - self.at < text.len() && self.refill() {}
        self.buffer[self.at..self.end].starts_with(text)
    }

    /// Passes over the rest of the line, its end included.
    pub(super) fn skip_line(&mut self) {
        self.take_while(|_| true, |_| {});
        if self.peek().is_some() {
            self.skip();
        }
    }

    /// Passes over a code that colours a terminal's text, if one is next.
    pub(super) fn skip_colour(&mut self) -> bool {
        let is_next = self.peek() == Some(b'\x1B');
        if is_next {
            let was_fresh = self.fresh;
            self.take_while(|byte| !byte.is_ascii_alphabetic(), |_| {});
            if self.peek().is_some_and(|byte| byte != b'\n') {
                self.skip();
            }
            self.fresh = was_fresh;
        }
        is_next
    }

    /// Takes the rest of the line as text; of one that is longer than any row, the beginning.
    pub(super) fn take_line(&mut self) -> String {
        let mut line = Vec::new();
        self.take_while(|_| true, |part| line.extend(&part[..part.len().min(LINE - line.len())]));
        self.skip_line();
        String::from_utf8(line).unwrap_or_else(|it| String::from_utf8_lossy(it.as_bytes()).into())
    }

    /// Reads more behind what is left in the buffer; whether there was more.
    fn refill(&mut self) -> bool {
        self.buffer.copy_within(self.at..self.end, 0);
        (self.at, self.end) = (0, self.end - self.at);
        while self.error.is_none() {
            match self.input.read(&mut self.buffer[self.end..]) {
                Ok(length) => {
                    self.end += length;
                    return length != 0;
                }
                Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                Err(error) => self.error = Some(error),
            }
        }
        false
    }
}
