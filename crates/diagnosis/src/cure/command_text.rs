//! A command, or a part of one, that knows which of its words are placeholders. A script refuses to
//! run while one is left, and the words alone do not tell: a cluster can be named `NEW_SHOP`.

use std::fmt;

use cluster_snapshot::Placeholder;

/// It has no `Display`, so that `format!` cannot lose its placeholders. Use `format_command!`.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct CommandText {
    text: String,
    placeholders: Vec<Placeholder>,
}

/// Like `format!`, for a [`CommandText`]. The variables that are `CommandText`s themselves follow
/// the format: `format_command!("curl {api}/store/{store}", api)`.
macro_rules! format_command {
    ($format:literal $(, $part:ident)*) => {
        $crate::cure::command_text::CommandText::from_parts(
            format!($format $(, $part = $part.as_str())*),
            &[$($part.placeholders()),*],
        )
    };
}
pub(crate) use format_command;

impl CommandText {
    /// For `format_command!`: the formatted text, and the placeholders of each of its parts.
    pub(crate) fn from_parts(text: String, placeholders: &[&[Placeholder]]) -> CommandText {
        CommandText { text, placeholders: placeholders.concat() }
    }

    /// An address or a table's name from the files, which may be masked.
    pub(crate) fn from_files(name: &str) -> CommandText {
        let placeholders = Placeholder::from_masked(name).into_iter().collect();
        CommandText { text: name.to_owned(), placeholders }
    }

    pub(crate) fn join(
        parts: impl IntoIterator<Item = CommandText>,
        separator: &str,
    ) -> CommandText {
        let (texts, placeholders): (Vec<_>, Vec<_>) =
            parts.into_iter().map(|part| (part.text, part.placeholders)).unzip();
        CommandText { text: texts.join(separator), placeholders: placeholders.concat() }
    }

    pub fn as_str(&self) -> &str {
        &self.text
    }

    /// The text alone, for a command that is only shown.
    pub fn into_string(self) -> String {
        self.text
    }

    pub fn placeholders(&self) -> &[Placeholder] {
        &self.placeholders
    }
}

impl From<Placeholder> for CommandText {
    fn from(placeholder: Placeholder) -> CommandText {
        CommandText { text: placeholder.to_string(), placeholders: vec![placeholder] }
    }
}

impl From<String> for CommandText {
    fn from(text: String) -> CommandText {
        CommandText { text, placeholders: Vec::new() }
    }
}

impl From<&str> for CommandText {
    fn from(text: &str) -> CommandText {
        text.to_owned().into()
    }
}

impl fmt::Debug for CommandText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(&self.text, f)
    }
}
