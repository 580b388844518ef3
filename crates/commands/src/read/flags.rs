//! Flags as TiUP, pd-ctl and curl take them: anywhere in the line, and as `--node X`, `--node=X`,
//! `-N X`, `-NX` or `-yN X`.

use crate::read::error::{ParseError, Problem};
use crate::read::words::{Argument, Word, Words, split_flag};

/// The arguments of a command, sorted into flags and positional arguments.
pub(crate) struct Flags {
    given: Vec<GivenFlag>,
    pub(crate) positional: Vec<Argument>,
}

struct GivenFlag {
    /// Its first name, by which it is looked up.
    name: String,
    /// The name that was typed.
    alias: String,
    /// A switch has the value `true` unless it is given another.
    value: Argument,
}

impl Flags {
    /// Parses all remaining words. `known` lists the flags with their aliases, as in `--node|-N=
    /// --force`; `=` marks those that take a value.
    pub(crate) fn parse(words: &mut Words<'_>, known: &str) -> Result<Flags, ParseError> {
        let mut flags = Flags { given: Vec::new(), positional: Vec::new() };

        // A stack, with the next argument on top.
        let mut pending = words.shell_arguments();
        pending.reverse();
        while let Some(argument) = pending.pop() {
            let Some((name, attached)) = split_flag(&argument.text) else {
                flags.positional.push(argument);
                continue;
            };

            // Find the flag's entry in `known`, such as `--node|-N=`.
            let has_name = |spec: &&str| spec.split(['|', '=']).any(|alias| alias == name);
            let unknown = || argument.word().error(Problem::UnknownFlag(name.to_owned()));
            let spec = known.split(' ').find(has_name).ok_or_else(unknown)?;

            // The value follows `=`, is the next argument, or is attached as in `-NX`. A switch has
            // none, and is recorded as `true`.
            let takes_value = spec.ends_with('=');
            let value = if let Some(value) = attached.strip_prefix('=') {
                argument.with_text(value)
            } else if takes_value && attached.is_empty() {
                pending.pop().ok_or_else(|| words.expected("expect-flag-value"))?
            } else if takes_value {
                argument.with_text(attached)
            } else {
                // In `-yN`, another flag follows the switch.
                if !attached.is_empty() {
                    pending.push(argument.with_text(&format!("-{attached}")));
                }
                argument.with_text("true")
            };
            let main_name = spec.split(['|', '=']).next().unwrap_or_default();
            flags.given.push(GivenFlag {
                name: main_name.to_owned(),
                alias: name.to_owned(),
                value,
            });
        }
        Ok(flags)
    }

    /// Each flag by the name that was typed, with its value.
    pub(crate) fn all(&self) -> impl Iterator<Item = (&str, &str)> {
        self.given.iter().map(|flag| (flag.alias.as_str(), flag.value.text.as_str()))
    }

    /// The value that a flag was given last.
    pub(crate) fn value(&self, name: &str) -> Option<Word<'_>> {
        self.given.iter().rfind(|flag| flag.name == name).map(|flag| flag.value.word())
    }

    /// How often a flag was given.
    pub(crate) fn count(&self, name: &str) -> usize {
        self.given.iter().filter(|flag| flag.name == name).count()
    }

    /// The items of a flag that takes a list, and may be repeated. As in Go's `StringSlice`, an
    /// empty value adds no item, so `-N ''` selects all nodes.
    pub(crate) fn list(&self, name: &str) -> Vec<Word<'_>> {
        let flags = self.given.iter().filter(|flag| flag.name == name);
        let values = flags.map(|flag| flag.value.word()).filter(|value| !value.text.is_empty());
        values
            .flat_map(|word| word.text.split(',').map(move |text| Word { text, ..word }))
            .collect()
    }

    /// Whether a switch is on.
    pub(crate) fn has(&self, name: &str) -> bool {
        let is_on = |value: Word<'_>| ["true", "t", "1"].contains(&&*value.text.to_lowercase());
        self.value(name).is_some_and(is_on)
    }

    /// Refuses more than `count` positional arguments.
    pub(crate) fn expect_at_most(&self, count: usize) -> Result<(), ParseError> {
        self.positional.get(count).map_or(Ok(()), |extra| Err(extra.word().expected("expect-end")))
    }
}

/// Accepts only a name that needs no quoting, so that the command can be printed and parsed again.
pub(crate) fn plain_name(word: Word<'_>) -> Result<String, ParseError> {
    let is_plain = word.text.chars().all(|c| c.is_alphanumeric() || "-_./:$[]".contains(c));
    if !is_plain || word.text.is_empty() || word.text.starts_with('-') {
        return Err(word.expected("expect-plain-name"));
    }
    Ok(word.text.to_owned())
}
