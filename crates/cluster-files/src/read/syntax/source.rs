//! A buffered byte reader with lookahead and line numbers, which all parsers of one file share.

use std::io::{self, Read};

/// How far ahead the `peek_` methods look: enough to classify a line.
pub(crate) const LOOKAHEAD_BYTES: usize = 1 << 10;
/// The longest row of a table, and how much of a line of a log is read.
pub(crate) const MAX_LINE_BYTES: usize = 1 << 16;
const BUFFER_BYTES: usize = 1 << 16;

/// Reads one input from front to back, and never holds more than one buffer of it.
pub(crate) struct ByteSource<'a> {
    input: &'a mut dyn Read,
    buffer: Vec<u8>,
    /// The unread part of the buffer is `position..end`.
    position: usize,
    end: usize,
    line: u64,
    /// Whether only whitespace has been read of the current line.
    at_line_start: bool,
    /// The error that ended the input early.
    error: Option<io::Error>,
}

impl ByteSource<'_> {
    pub(crate) fn new(input: &mut dyn Read) -> ByteSource<'_> {
        let buffer = vec![0; BUFFER_BYTES];
        ByteSource { input, buffer, position: 0, end: 0, line: 1, at_line_start: true, error: None }
    }

    /// The line that the next byte is in, counted from 1.
    pub(crate) fn line(&self) -> u64 {
        self.line
    }

    /// Whether only whitespace has been read of the current line.
    pub(crate) fn is_at_line_start(&self) -> bool {
        self.at_line_start
    }

    /// Returns the error that ended the input early, if there was one.
    pub(crate) fn finish(self) -> io::Result<()> {
        self.error.map_or(Ok(()), Err)
    }

    /// The next byte; `None` at the end.
    #[inline]
    pub(crate) fn peek(&mut self) -> Option<u8> {
        if self.position == self.end && !self.refill() {
            return None;
        }
        Some(self.buffer[self.position])
    }

    /// Consumes the byte that [`ByteSource::peek`] returned, and keeps track of lines.
    #[inline]
    pub(crate) fn skip(&mut self) {
        match self.buffer[self.position] {
            b'\n' => {
                self.line += 1;
                self.at_line_start = true;
            }
            b' ' | b'\t' | b'\r' => {}
            _ => self.at_line_start = false,
        }
        self.position += 1;
    }

    /// Consumes bytes of the current line while `is_wanted` holds. They are passed to `take` in
    /// pieces, as they may span several buffers.
    #[inline]
    pub(crate) fn take_while(
        &mut self,
        is_wanted: impl Fn(u8) -> bool,
        mut take: impl FnMut(&[u8]),
    ) {
        while self.peek().is_some() {
            let rest = &self.buffer[self.position..self.end];
            let is_stop = |byte: &u8| *byte == b'\n' || !is_wanted(*byte);
            let length = rest.iter().position(is_stop).unwrap_or(rest.len());
            take(&rest[..length]);
            self.at_line_start = self.at_line_start && length == 0;
            self.position += length;
            // Go on with the next buffer only if this one was used up.
            if self.position < self.end {
                return;
            }
        }
    }

    /// The rest of the current line, up to a kilobyte, without consuming it.
    pub(crate) fn peek_line(&mut self) -> &[u8] {
        // Read ahead until the buffer holds the end of the line, or enough of the line.
        while self.end - self.position < LOOKAHEAD_BYTES
            && !self.buffer[self.position..self.end].contains(&b'\n')
        {
            if !self.refill() {
                break;
            }
        }
        let ahead = &self.buffer[self.position..self.end.min(self.position + LOOKAHEAD_BYTES)];
        ahead.split(|byte| *byte == b'\n').next().unwrap_or_default()
    }

    /// Whether the input ends in this line, without a line break. Always false for a line that is
    /// longer than the lookahead.
    pub(crate) fn is_in_last_line(&mut self) -> bool {
        let length = self.peek_line().len();
        length < LOOKAHEAD_BYTES && self.position + length == self.end
    }

    /// The beginning of the next line, as far as the lookahead reaches, without consuming anything.
    pub(crate) fn peek_next_line(&mut self) -> &[u8] {
        while self.end - self.position < LOOKAHEAD_BYTES && self.refill() {}
        let ahead = &self.buffer[self.position..self.end.min(self.position + LOOKAHEAD_BYTES)];
        ahead.split(|byte| *byte == b'\n').nth(1).unwrap_or_default()
    }

    /// Whether the unread input begins with `text`.
    pub(crate) fn is_next(&mut self, text: &[u8]) -> bool {
        while self.end - self.position < text.len() && self.refill() {}
        self.buffer[self.position..self.end].starts_with(text)
    }

    /// Consumes the rest of the line, including its line break.
    pub(crate) fn skip_line(&mut self) {
        self.take_while(|_| true, |_| {});
        if self.peek().is_some() {
            self.skip();
        }
    }

    /// Skips an ANSI colour code, if one is next. Returns whether there was one.
    pub(crate) fn skip_colour(&mut self) -> bool {
        if self.peek() != Some(b'\x1B') {
            return false;
        }

        // The code ends with a letter. It is invisible, so it does not count as text in the line.
        let was_at_line_start = self.at_line_start;
        self.take_while(|byte| !byte.is_ascii_alphabetic(), |_| {});
        if self.peek().is_some_and(|byte| byte != b'\n') {
            self.skip();
        }
        self.at_line_start = was_at_line_start;
        true
    }

    /// Consumes the rest of the line and returns it, truncated if it is longer than any table row.
    pub(crate) fn take_line(&mut self) -> String {
        let mut line = Vec::new();
        self.take_while(
            |_| true,
            |part| line.extend(&part[..part.len().min(MAX_LINE_BYTES - line.len())]),
        );
        self.skip_line();
        String::from_utf8(line)
            .unwrap_or_else(|error| String::from_utf8_lossy(error.as_bytes()).into())
    }

    /// Moves the unread bytes to the front of the buffer, and reads more behind them. Returns
    /// false at the end of the input, or after an error.
    fn refill(&mut self) -> bool {
        self.buffer.copy_within(self.position..self.end, 0);
        self.end -= self.position;
        self.position = 0;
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
