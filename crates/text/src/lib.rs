//! The user interface's texts, in one folder per language and one file per subject.
//!
//! The files are in the format of [Project Fluent](https://projectfluent.org), which translators'
//! editors read. The code names a text by its key: [`Lang::text`] for one without placeholders,
//! [`text!`] for one with. A test finds each missing key, each unused one and each wrong
//! placeholder. A new language needs a folder, a variant of [`Lang`], and the further steps in
//! `docs/common-changes.md`.
//!
//! A language's subfolder `reports` has the texts that only reports on real clusters need. The
//! lab does not download them, and a browser test fails if its wasm module uses one of their keys.
//!
//! Write as TiDB's documentation does: short active sentences, sentence case, no full stop after a
//! single sentence, and "…" on a control that asks for more. TiKV's terms stay as they are.
//!
//! This crate parses only the part of Fluent's syntax that the files use: one message per line,
//! `{ $placeholder }`, and selections such as
//! ```text
//! regions = { $count ->
//!     [one] { $count } region
//!    *[other] { $count } regions
//! }
//! ```

mod brief;
mod pattern;

use std::fmt::Display;
use std::sync::OnceLock;

pub use brief::{rough_duration, short_list};
pub use pattern::format as format_pattern;

/// The Fluent files of one language that every program has, joined at compile time.
macro_rules! common_files {
    ($folder:literal) => {
        concat!(
            include_str!(concat!("../", $folder, "/advice.ftl")),
            include_str!(concat!("../", $folder, "/causes.ftl")),
            include_str!(concat!("../", $folder, "/classroom.ftl")),
            include_str!(concat!("../", $folder, "/cluster.ftl")),
            include_str!(concat!("../", $folder, "/console.ftl")),
            include_str!(concat!("../", $folder, "/cost.ftl")),
            include_str!(concat!("../", $folder, "/course.ftl")),
            include_str!(concat!("../", $folder, "/embed.ftl")),
            include_str!(concat!("../", $folder, "/episodes.ftl")),
            include_str!(concat!("../", $folder, "/explore.ftl")),
            include_str!(concat!("../", $folder, "/findings.ftl")),
            include_str!(concat!("../", $folder, "/guide.ftl")),
            include_str!(concat!("../", $folder, "/health.ftl")),
            include_str!(concat!("../", $folder, "/lab.ftl")),
            include_str!(concat!("../", $folder, "/links.ftl")),
            include_str!(concat!("../", $folder, "/monitoring.ftl")),
            include_str!(concat!("../", $folder, "/picture.ftl")),
            include_str!(concat!("../", $folder, "/search.ftl")),
            include_str!(concat!("../", $folder, "/sequence.ftl")),
            include_str!(concat!("../", $folder, "/site.ftl")),
            include_str!(concat!("../", $folder, "/stages.ftl")),
        )
    };
}

/// The Fluent files in one language's `reports`, which the lab's wasm module leaves out.
macro_rules! report_files {
    ($folder:literal) => {
        concat!(
            include_str!(concat!("../", $folder, "/reports/before.ftl")),
            include_str!(concat!("../", $folder, "/reports/cures.ftl")),
            include_str!(concat!("../", $folder, "/reports/diagnosis.ftl")),
            include_str!(concat!("../", $folder, "/reports/input.ftl")),
            include_str!(concat!("../", $folder, "/reports/plan.ftl")),
            include_str!(concat!("../", $folder, "/reports/stages.ftl")),
            include_str!(concat!("../", $folder, "/reports/summary.ftl")),
            include_str!(concat!("../", $folder, "/reports/survival.ftl")),
            include_str!(concat!("../", $folder, "/reports/topology.ftl")),
            include_str!(concat!("../", $folder, "/reports/logs.ftl")),
        )
    };
}

const COMMON_ENGLISH: &str = common_files!("en");

static EN: OnceLock<Texts> = OnceLock::new();
static ZH: OnceLock<Texts> = OnceLock::new();

/// Gives a wasm module the Chinese texts that it has downloaded. Until then, it shows English.
pub fn provide_chinese(source: &'static str) {
    ZH.get_or_init(|| Texts::parse(&[source]));
}

/// Links all texts of both languages into a wasm module. Call it before the first text is used.
pub fn provide_all() {
    for lang in Lang::ALL {
        lang.all_texts();
    }
}

/// A language of the screen. Terms of TiKV, PD and Raft stay English in all of them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Lang {
    #[default]
    En,
    Zh,
}

impl Lang {
    /// All languages, in the order in which the page offers them.
    pub const ALL: [Lang; 2] = [Lang::En, Lang::Zh];

    /// The tag for the attribute `lang`, and the name of the language's folder.
    pub const fn tag(self) -> &'static str {
        match self {
            Lang::En => "en",
            Lang::Zh => "zh-CN",
        }
    }

    /// The language into which a text in this one is translated.
    #[must_use]
    pub const fn other(self) -> Lang {
        match self {
            Lang::En => Lang::Zh,
            Lang::Zh => Lang::En,
        }
    }

    /// The language's name in that language.
    pub const fn native_name(self) -> &'static str {
        match self {
            Lang::En => "English",
            Lang::Zh => "简体中文",
        }
    }

    /// The language for a tag such as `zh-Hans-CN`. Every language but Chinese gets English.
    pub fn from_tag(tag: &str) -> Lang {
        if tag.to_ascii_lowercase().starts_with("zh") { Lang::Zh } else { Lang::En }
    }

    /// Joins items with the language's list separator.
    pub fn list(self, items: &[String]) -> String {
        items.join(match self {
            Lang::En => ", ",
            Lang::Zh => "、",
        })
    }

    /// A clause as the beginning of a sentence. A Chinese one may begin with a name, which stays.
    pub fn capitalized(self, mut clause: String) -> String {
        if self == Lang::En
            && let Some(first) = clause.get_mut(..1)
        {
            first.make_ascii_uppercase();
        }
        clause
    }

    /// The Fluent sources of the language: the common texts, and those of reports.
    pub const fn sources(self) -> [&'static str; 2] {
        match self {
            Lang::En => [COMMON_ENGLISH, report_files!("en")],
            Lang::Zh => [common_files!("zh-CN"), report_files!("zh-CN")],
        }
    }

    /// The text of a key that has no placeholders. For an unknown key, the key itself.
    pub fn text(self, key: &'static str) -> &'static str {
        self.texts().get(key).unwrap_or(key)
    }

    /// The text of a key with its placeholders filled in; called by [`text!`].
    pub fn format(self, key: &'static str, arguments: &[(&str, &dyn Display)]) -> String {
        pattern::format(self.text(key), arguments)
    }

    /// The language's messages, parsed on first use. To stay small, a wasm module has only the
    /// common English ones, unless it calls [`provide_chinese`] or [`provide_all`].
    fn texts(self) -> &'static Texts {
        if !cfg!(target_arch = "wasm32") {
            return self.all_texts();
        }
        let english = || EN.get_or_init(|| Texts::parse(&[COMMON_ENGLISH]));
        match self {
            Lang::En => english(),
            Lang::Zh => ZH.get().unwrap_or_else(english),
        }
    }

    fn all_texts(self) -> &'static Texts {
        let parsed = match self {
            Lang::En => &EN,
            Lang::Zh => &ZH,
        };
        parsed.get_or_init(|| Texts::parse(&self.sources()))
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

/// A language's messages, as (key, pattern) pairs sorted by key.
struct Texts {
    entries: Vec<(&'static str, &'static str)>,
}

impl Texts {
    fn parse(sources: &[&'static str]) -> Texts {
        let mut entries: Vec<(&str, &str)> = sources.iter().copied().flat_map(messages).collect();
        entries.sort_unstable();
        Texts { entries }
    }

    fn get(&self, key: &str) -> Option<&'static str> {
        let index = self.entries.binary_search_by_key(&key, |(key, _)| key).ok()?;
        let (_, pattern) = self.entries[index];
        Some(pattern)
    }
}

/// The (key, pattern) pairs of a Fluent file. Skips comments and empty lines.
fn messages(file: &str) -> impl Iterator<Item = (&str, &str)> {
    let mut rest = file;
    std::iter::from_fn(move || {
        while !rest.is_empty() {
            let (entry, after) = rest.split_at(first_entry_len(rest));
            rest = after;
            let is_comment = entry.starts_with('#');
            if !is_comment && let Some((key, pattern)) = entry.split_once('=') {
                return Some((key.trim(), pattern.trim()));
            }
        }
        None
    })
}

/// The length in bytes of the first line of `text` and the lines that continue it: indented ones,
/// and the `}` that ends a selection.
fn first_entry_len(text: &str) -> usize {
    let mut len = 0;
    for line in text.split_inclusive('\n') {
        let is_first_line = len == 0;
        if !is_first_line && !line.starts_with([' ', '}']) {
            break;
        }
        len += line.len();
    }
    len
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
