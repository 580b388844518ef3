//! How long a link may be.

use text::text;

use crate::Lang;

/// Links that are longer than this are cut by some mail and chat programs, in characters.
pub const LINK_LIMIT: usize = 2_000;

/// How long a link is, and what to do if that is too long.
pub fn link_length(characters: usize, lang: Lang) -> String {
    match LINK_LIMIT < characters {
        true => text!(lang, "share-link-too-long", characters, limit = LINK_LIMIT),
        false => text!(lang, "share-link-length", characters),
    }
}
