//! Builds error texts in all languages, so that they follow a change of the language.

use scenario::Text;

/// The parser's error message, which is not translated.
pub(crate) fn file_error_text(error: &scenario::FileError) -> Text {
    Text::from_fn(|_| error.to_string())
}

/// The text of this key, in all languages.
pub(crate) fn text_for_key(key: &'static str) -> Text {
    Text::from_fn(|lang| lang.text(key).to_owned())
}

/// The title of a tab that shows `name`. It is plain text, without the backticks around code.
pub(crate) fn tab_title(name: &str) -> String {
    format!("{} · RegionScope", name.replace('`', ""))
}
