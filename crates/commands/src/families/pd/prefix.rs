//! The words before a subcommand of pd-ctl: the program's name, and its flags for connecting to PD.

use crate::read::error::{ParseError, Problem};
use crate::read::words::{Word, Words};

/// Consumes pd-ctl's name and the flags for connecting to PD, and returns whether the line is for
/// pd-ctl. The simulation has only one PD, so those flags are ignored.
pub(crate) fn skip_pd_ctl(words: &mut Words<'_>) -> Result<bool, ParseError> {
    let is_for_pd_ctl = skip_pd_ctl_name(words)?;
    if is_for_pd_ctl {
        parse_pd_ctl_flags(words)?;
    }
    Ok(is_for_pd_ctl)
}

/// Consumes `pd-ctl` or `tiup ctl:VERSION pd`, and returns whether it was there. Of
/// `tiup ctl:VERSION tikv`, leaves `tikv` to be read.
pub(crate) fn skip_pd_ctl_name(words: &mut Words<'_>) -> Result<bool, ParseError> {
    // Look ahead on a copy, so that another `tiup` command stays unconsumed.
    let mut ahead = words.clone();
    let is_ctl = |word: Word<'_>| word.text == "ctl" || word.text.starts_with("ctl:");
    if !(ahead.skip("tiup") && ahead.next().is_some_and(is_ctl)) {
        return Ok(words.skip("pd-ctl"));
    }

    *words = ahead;
    if words.peek().is_some_and(|word| word.text == "tikv") {
        return Ok(false);
    }
    words.expect_word("pd", "expect-tiup-pd")?;
    Ok(true)
}

/// Consumes pd-ctl's flags for connecting to PD, wherever they stand, and returns the URLs of `-u`.
pub(crate) fn parse_pd_ctl_flags(words: &mut Words<'_>) -> Result<Vec<String>, ParseError> {
    let url_lists = words.take_flags(&["-u", "--pd"], "expect-pd-address")?;
    words.take_flags(&["--cacert", "--cert", "--key"], "expect-flag-value")?;
    // If only pd-ctl's own switches remain, drop them, too: the line has no command.
    let global_flags = ["-i", "--interact", "-d", "--detach", "-h", "--help"];
    if words.rest().all(|word| global_flags.contains(&word.text)) {
        while words.next().is_some() {}
    }

    if let Some(flag) = words.peek().filter(|word| matches!(word.text, "-V" | "--version")) {
        return Err(flag.error(Problem::NotModelled("pd-ctl member".to_owned())));
    }
    // Any other flag before the command is unknown.
    if let Some(flag) = words.peek().filter(|word| word.text.starts_with('-')) {
        return Err(flag.error(Problem::UnknownFlag(flag.text.to_owned())));
    }
    Ok(url_lists.iter().flat_map(|list| list.text.split(',')).map(str::to_owned).collect())
}
