//! Parses the arguments of pd-ctl's subcommands, with pd-ctl's errors.

use crate::read::error::{ParseError, Problem};
use crate::read::words::{Word, Words, is_number};

/// Consumes the next argument, or fails with the command's `usage`, as pd-ctl does.
pub(crate) fn next_argument<'a>(
    words: &mut Words<'a>,
    usage: &'static str,
) -> Result<Word<'a>, ParseError> {
    let missing = || Problem::Usage { message: None, usage: usage.to_owned() };
    words.next().ok_or_else(|| words.error_at_end(missing()))
}

/// The error at `word` with which pd-ctl prints the command's `usage`.
pub(crate) fn usage_error(word: Word<'_>, usage: &'static str) -> ParseError {
    word.error(Problem::Usage { message: None, usage: usage.to_owned() })
}

/// Fails if an argument is left: with pd-ctl's error for an unknown flag, or with the `usage`.
pub(crate) fn expect_no_more(words: &Words<'_>, usage: &'static str) -> Result<(), ParseError> {
    match words.peek() {
        None => Ok(()),
        Some(word) if word.text.starts_with('-') => {
            Err(word.error(Problem::UnknownFlag(word.text.to_owned())))
        }
        Some(word) => Err(usage_error(word, usage)),
    }
}

/// Parses exactly `COUNT` numbers. Like pd-ctl, checks the number of arguments before their values.
pub(crate) fn numbers<const COUNT: usize>(
    words: &mut Words<'_>,
    usage: &'static str,
) -> Result<[u64; COUNT], ParseError> {
    let mut arguments = Vec::new();
    for _ in 0..COUNT {
        arguments.push(next_argument(words, usage)?);
    }
    expect_no_more(words, usage)?;

    let mut numbers = [0; COUNT];
    for (number, argument) in numbers.iter_mut().zip(arguments) {
        *number = go_number(argument)?;
    }
    Ok(numbers)
}

/// Parses an ID, or fails with `message`, pd-ctl's own text for this argument.
pub(crate) fn number_or_message(word: Word<'_>, message: &'static str) -> Result<u64, ParseError> {
    match word.text.parse() {
        Ok(number) if is_number(word.text) => Ok(number),
        Ok(_) | Err(_) => Err(word.error(Problem::PdCtl(message))),
    }
}

/// Parses an ID, or fails with the error of Go's `strconv.ParseUint`, which pd-ctl prints.
pub(crate) fn go_number(word: Word<'_>) -> Result<u64, ParseError> {
    // Rust would also accept a leading `+`.
    let is_digits = is_number(word.text);
    match word.text.parse() {
        Ok(number) if is_digits => Ok(number),
        Ok(_) | Err(_) => {
            // Digits alone fail to parse only if the number is too large.
            let problem = Problem::GoNumber { word: word.text.to_owned(), out_of_range: is_digits };
            Err(word.error(problem))
        }
    }
}
