//! Flags as TiUP, pd-ctl and curl take them: anywhere in the line, and as `--node X`, `--node=X`,
//! `-N X`, `-NX` or `-yN X`.

use crate::error::{ParseError, Problem};
use crate::words::{Word, Words};

/// An argument as the shell hands it to a program.
#[derive(Clone, Debug)]
pub(crate) struct Argument {
    pub(crate) text: String,
    pub(crate) line: usize,
    pub(crate) column: usize,
}

impl Argument {
    pub(crate) fn word(&self) -> Word<'_> {
        Word { text: &self.text, line: self.line, column: self.column }
    }

    fn with(&self, text: &str) -> Argument {
        Argument { text: text.to_owned(), ..*self }
    }
}

/// The rest of a line.
pub(crate) struct Flags {
    /// Each flag by its first name. A switch has the value `true` unless it is given another.
    given: Vec<(String, Argument)>,
    pub(crate) positional: Vec<Argument>,
}

impl Flags {
    /// `known` lists the flags, as in `--node|-N= --force`: `=` marks those that take a value.
    pub(crate) fn read(words: &mut Words<'_>, known: &str) -> Result<Flags, ParseError> {
        let mut flags = Flags { given: Vec::new(), positional: Vec::new() };
        let mut left = words.arguments();
        left.reverse();
        while let Some(argument) = left.pop() {
            let Some((name, rest)) = split(&argument.text) else {
                flags.positional.push(argument);
                continue;
            };
            let is_it = |flag: &&str| flag.split(['|', '=']).any(|known| known == name);
            let unknown = || argument.word().error(Problem::UnknownFlag(name.to_owned()));
            let flag = known.split(' ').find(is_it).ok_or_else(unknown)?;
            let value = match (rest.strip_prefix('='), flag.ends_with('='), rest) {
                (Some(value), ..) => argument.with(value),
                (None, true, "") => {
                    left.pop().ok_or_else(|| words.expected("expect-flag-value"))?
                }
                (None, true, joined) => argument.with(joined),
                (None, false, more) => {
                    left.extend((!more.is_empty()).then(|| argument.with(&format!("-{more}"))));
                    argument.with("true")
                }
            };
            flags.given.push((flag.split(['|', '=']).take(1).collect(), value));
        }
        Ok(flags)
    }

    /// The value that a flag was given last.
    pub(crate) fn value(&self, name: &str) -> Option<Word<'_>> {
        self.given.iter().rfind(|(flag, _)| flag == name).map(|(_, value)| value.word())
    }

    /// The items of a flag that takes a list, and may be repeated.
    pub(crate) fn list(&self, name: &str) -> Vec<Word<'_>> {
        let values = self.given.iter().filter(|(flag, _)| flag == name).map(|(_, at)| at.word());
        values
            .flat_map(|word| word.text.split(',').map(move |text| Word { text, ..word }))
            .collect()
    }

    pub(crate) fn has(&self, name: &str) -> bool {
        let is_on = |value: Word<'_>| ["true", "t", "1"].contains(&&*value.text.to_lowercase());
        self.value(name).is_some_and(is_on)
    }

    /// Refuses more than `count` positional arguments.
    pub(crate) fn at_most(&self, count: usize) -> Result<(), ParseError> {
        self.positional.get(count).map_or(Ok(()), |extra| Err(extra.word().expected("expect-end")))
    }
}

/// The name of a flag, and what is joined to it; `None` if the text is no flag.
pub(crate) fn split(text: &str) -> Option<(&str, &str)> {
    let length = match text.strip_prefix('-')?.chars().next()? {
        '-' => text.find('=').unwrap_or(text.len()),
        letter => 1 + letter.len_utf8(),
    };
    Some(text.split_at(length))
}

/// A name that needs no quoting, so that the command can be printed and read back.
pub(crate) fn plain(word: Word<'_>) -> Result<String, ParseError> {
    let is_plain = word.text.chars().all(|c| c.is_alphanumeric() || "-_./:$[]".contains(c));
    match is_plain && !word.text.is_empty() && !word.text.starts_with('-') {
        true => Ok(word.text.to_owned()),
        false => Err(word.expected("expect-plain-name")),
    }
}
