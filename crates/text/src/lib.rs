//! The texts of the screen, in one file per language: `en.ftl` and `zh-CN.ftl`.
//!
//! The files are in the format of [Project Fluent](https://projectfluent.org), which translators'
//! editors read. The code names a text by its key: [`Lang::text`] for one without placeholders,
//! [`text!`] for one with. A test finds each missing key, each unused one and each wrong
//! placeholder. To add a language, add its file, and a variant to [`Lang`].
//!
//! Natively every language is part of the program. The page fetches only the one it shows and hands
//! it to [`Lang::install`].
//!
//! Of Fluent's syntax this reads what the files use: a message a line, `{ $placeholder }`, and
//! selections such as
//! ```text
//! regions = { $count ->
//!     [one] { $count } region
//!    *[other] { $count } regions
//! }
//! ```

mod pattern;

use std::fmt::Display;
use std::sync::OnceLock;

/// A language of the screen. Terms of TiKV, PD and Raft stay English in all of them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Lang {
    /// English.
    #[default]
    En,
    /// 简体中文.
    Zh,
}

/// The texts of each language, by the order of [`Lang::ALL`].
static TEXTS: [OnceLock<Texts>; Lang::ALL.len()] = [const { OnceLock::new() }; Lang::ALL.len()];

impl Lang {
    /// All languages, in the order in which the page offers them.
    pub const ALL: [Lang; 2] = [Lang::En, Lang::Zh];

    /// The tag for the attribute `lang`, and the name of the language's file.
    pub const fn tag(self) -> &'static str {
        match self {
            Lang::En => "en",
            Lang::Zh => "zh-CN",
        }
    }

    /// What the language calls itself.
    pub const fn own_name(self) -> &'static str {
        match self {
            Lang::En => "English",
            Lang::Zh => "简体中文",
        }
    }

    /// The language that a tag such as `zh-Hans-CN` asks for; English for any other than Chinese.
    pub fn from_tag(tag: &str) -> Lang {
        if tag.to_ascii_lowercase().starts_with("zh") { Lang::Zh } else { Lang::En }
    }

    /// The items of a list, one after the other.
    pub fn list(self, items: &[String]) -> String {
        items.join(match self {
            Lang::En => ", ",
            Lang::Zh => "、",
        })
    }

    /// Takes in the language's file, as the page has fetched it. Later calls change nothing.
    pub fn install(self, file: String) {
        TEXTS[self as usize].get_or_init(|| Texts::read(file));
    }

    /// Whether the language's texts are at hand.
    pub fn is_installed(self) -> bool {
        cfg!(not(target_arch = "wasm32")) || TEXTS[self as usize].get().is_some()
    }

    /// The text of a key that has no placeholders. A key that the file lacks is shown itself.
    pub fn text(self, key: &'static str) -> &'static str {
        self.texts().and_then(|texts| texts.get(key)).unwrap_or(key)
    }

    /// The text of a key with its placeholders filled in; called by [`text!`].
    pub fn format(self, key: &'static str, arguments: &[(&str, &dyn Display)]) -> String {
        pattern::format(self.text(key), arguments)
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn texts(self) -> Option<&'static Texts> {
        let file = match self {
            Lang::En => include_str!("../en.ftl"),
            Lang::Zh => include_str!("../zh-CN.ftl"),
        };
        Some(TEXTS[self as usize].get_or_init(|| Texts::read(file.to_owned())))
    }

    /// The texts that were installed; in place of a language that was not, another one that was.
    #[cfg(target_arch = "wasm32")]
    fn texts(self) -> Option<&'static Texts> {
        TEXTS[self as usize].get().or_else(|| TEXTS.iter().find_map(OnceLock::get))
    }
}

/// The text of a key with its placeholders filled in:
/// `text!(lang, "store-stopped", store = id)`, or `text!(lang, "store-stopped", store)` where a
/// variable has the placeholder's name.
#[macro_export]
macro_rules! text {
    ($lang:expr, $key:literal $(, $name:ident $(= $value:expr)?)* $(,)?) => {
        $lang.format($key, &[$((stringify!($name), &$crate::text!(@value $name $(= $value)?))),*])
    };
    (@value $name:ident) => { $name };
    (@value $name:ident = $value:expr) => { $value };
}

/// What a language's file says: each key with its pattern, by key.
struct Texts {
    entries: Vec<(&'static str, &'static str)>,
}

impl Texts {
    /// Reads a file. It stays in memory for as long as the program runs.
    fn read(file: String) -> Texts {
        let file: &'static str = file.leak();
        let mut entries: Vec<(&str, &str)> = messages(file).collect();
        entries.sort_unstable();
        Texts { entries }
    }

    fn get(&self, key: &str) -> Option<&'static str> {
        let at = self.entries.binary_search_by_key(&key, |(key, _)| key).ok()?;
        Some(self.entries[at].1)
    }
}

/// The messages of a file. One begins at a line's first character; indented lines, and the `}` that
/// ends a selection, belong to the message before them.
fn messages(file: &str) -> impl Iterator<Item = (&str, &str)> {
    let mut rest = file;
    std::iter::from_fn(move || {
        while !rest.is_empty() {
            let continues = |line: &str| line.starts_with([' ', '}']);
            let mut end = 0;
            for line in rest.split_inclusive('\n') {
                if end != 0 && !continues(line) {
                    break;
                }
                end += line.len();
            }
            let (message, after) = rest.split_at(end);
            rest = after;
            if let Some((key, pattern)) = message.split_once('=')
                && !message.starts_with('#')
            {
                return Some((key.trim(), pattern.trim()));
            }
        }
        None
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_ends_where_the_next_begins() {
        let selection = "{ $n ->\n    [one] x\n   *[other] y\n}";
        let file = format!("# A comment = none\n\na = first\nb = {selection}\nc = 1 = 1\n");
        let read: Vec<_> = messages(&file).collect();
        assert_eq!(read, [("a", "first"), ("b", selection), ("c", "1 = 1")]);
    }

    #[test]
    fn the_language_is_chosen_by_its_tag() {
        for (tag, lang) in [("zh-Hans-CN", Lang::Zh), ("ZH", Lang::Zh), ("de", Lang::En)] {
            assert_eq!(Lang::from_tag(tag), lang, "{tag}");
        }
    }
}
