//! Finds links and parameters in addresses that mail and chat programs have altered: wrapped,
//! escaped, enclosed in punctuation, or extended by tracking parameters.

use percent_encoding::percent_decode_str;

/// Punctuation that a sentence puts around an address, and base64 padding.
const PUNCTUATION: &str = ".,;:!?=*'\"`()[]{}<>。，、；：！？（）【】《》「」“”‘’…";

/// Finds the link in `text`. Returns its version and its encoded payload: `2` and `eNp…` for
/// `https://…#v2.eNp…`.
pub(super) fn find_link(text: &str) -> Option<(u64, String)> {
    let text = unescape(&join_wrapped_lines(text));
    let fragment = text.split_once('#').map_or(text.as_str(), |(_, fragment)| fragment);
    let after_v = fragment.trim_start_matches(is_punctuation).strip_prefix('v')?;
    let (version, rest) = after_v.split_once('.')?;
    // `parse` alone would also accept a leading `+`.
    if !version.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    // Drop any tracking parameters that were appended.
    let code = rest.split(['&', '?']).next()?.trim_end_matches(is_punctuation);
    Some((version.parse().ok()?, code.to_owned()))
}

/// The parameters in a query string or a whole URL, as pairs of lowercase name and value.
pub(super) fn parameters(text: &str) -> Vec<(String, String)> {
    let text = join_wrapped_lines(text);
    let query = text.split('#').next().unwrap_or_default();
    // Decode escapes after splitting: another site's parameter may contain an escaped `&at=`.
    let parse_parameter = |part: &str| {
        let (name, value) = part.split_once('=').unwrap_or((part, ""));
        // `amp;` is left over where HTML has turned `&` into `&amp;`.
        let name = unescape(name).trim_start_matches("amp;").to_ascii_lowercase();
        (name, unescape(value).trim_end_matches(is_punctuation).to_owned())
    };
    query.split(['?', '&']).map(parse_parameter).collect()
}

/// Joins wrapped lines, without the `>` of a quoted mail.
fn join_wrapped_lines(text: &str) -> String {
    text.lines().map(|line| line.trim_start_matches(['>', ' ']).trim_end()).collect()
}

/// Decodes percent escapes, and drops spaces and invisible hints for line breaking.
fn unescape(text: &str) -> String {
    let is_gap = |c: char| c.is_whitespace() || matches!(c, '\u{ad}' | '\u{200b}' | '\u{feff}');
    percent_decode_str(text).decode_utf8_lossy().replace(is_gap, "")
}

fn is_punctuation(c: char) -> bool {
    PUNCTUATION.contains(c)
}
