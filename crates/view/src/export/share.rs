//! The length limit for a link that shares a run.

use text::text;

use crate::Lang;

/// Some mail and chat programs truncate links that have more characters than this.
pub const LINK_LIMIT: usize = 2_000;

/// Tells the user a link's length, and what to do if the link is too long.
pub fn describe_link_length(characters: usize, lang: Lang) -> String {
    if characters > LINK_LIMIT {
        text!(lang, "share-link-too-long", characters, limit = LINK_LIMIT)
    } else {
        text!(lang, "share-link-length", characters)
    }
}
