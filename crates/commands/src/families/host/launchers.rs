//! The words that may stand before a program's name: `sudo`, `env` and assignments of variables.

use crate::grammar::arguments::{RealCommand, ValueType};
use crate::read::error::{ParseError, Problem};
use crate::read::words::{Words, is_name};

/// Consumes `sudo`, `env` and assignments of variables, and removes the directory of the program
/// that follows them.
pub(crate) fn skip_launchers(words: &mut Words<'_>) -> Result<(), ParseError> {
    while let Some(word) = words.peek() {
        if let Some((variable, _value)) = word.text.split_once('=')
            && is_name(variable)
        {
            if RealCommand::Environment.argument(variable).is_none() {
                return Err(word.expected("expect-program"));
            }
            words.next();
            continue;
        }

        words.strip_directory();
        if words.skip("sudo") {
            skip_sudo_flags(words)?;
        } else if !words.skip("env") {
            return Ok(());
        }
    }
    Err(words.error_at_end(Problem::Empty))
}

/// Consumes the flags of `sudo` that only choose the user and the environment.
fn skip_sudo_flags(words: &mut Words<'_>) -> Result<(), ParseError> {
    while let Some(flag) = words.peek().filter(|word| word.text.starts_with('-')) {
        words.next();
        let name = if flag.text.strip_prefix("--user=").is_some_and(|user| !user.is_empty()) {
            "--user"
        } else {
            flag.text
        };
        let unknown = || flag.error(Problem::UnknownFlag(flag.text.to_owned()));
        let spec = RealCommand::Sudo.argument(name).ok_or_else(unknown)?;
        if spec.value_type != ValueType::Switch && name == flag.text {
            let user = words.next_word("expect-flag-value")?;
            if matches!(user.text, "" | "''" | "\"\"") {
                return Err(user.expected("expect-flag-value"));
            }
        }
    }
    Ok(())
}
