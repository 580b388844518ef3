//! The *note* of a step, which says what the step is for. A [`StepNote`] is not a sentence yet, so
//! that steps can be compared and grouped before they are worded.

use std::fmt::Display;

use text::{Lang, short_list};

use crate::words::join_sentences;

/// Builds a [`StepNote`]. It takes the arguments of `text!`, but no language:
/// `note!("step-keep-pod", store)`.
macro_rules! note {
    ($key:literal $(, $name:ident $(= $value:expr)?)* $(,)?) => {
        $crate::cure::note::StepNote::new($key)
            $(.with_value(stringify!($name), ::text::text!(@value $name $(= $value)?)))*
    };
}
pub(crate) use note;

/// The key of a text, with the values of its placeholders.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepNote {
    key: &'static str,
    values: Vec<(&'static str, NoteValue)>,
    /// The key of a text that comes first, since it says what to do before the step.
    preface: Option<&'static str>,
    /// The key of a warning that follows the text.
    caution: Option<&'static str>,
}

/// The value of a placeholder. Lists keep their items, because languages join them differently.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum NoteValue {
    Single(String),
    FullList(Vec<String>),
    /// A list of which only the first few items are printed.
    ShortList(Vec<String>),
}

impl StepNote {
    pub(crate) fn new(key: &'static str) -> StepNote {
        StepNote { key, values: Vec::new(), preface: None, caution: None }
    }

    pub(crate) fn with_value(mut self, name: &'static str, value: impl Into<NoteValue>) -> Self {
        self.values.push((name, value.into()));
        self
    }

    pub(crate) fn with_preface(self, key: &'static str) -> Self {
        StepNote { preface: Some(key), ..self }
    }

    pub(crate) fn with_caution(self, caution: Option<&'static str>) -> Self {
        StepNote { caution, ..self }
    }

    pub(crate) fn text(&self, lang: Lang) -> String {
        let worded: Vec<_> =
            self.values.iter().map(|(name, value)| (*name, value.text(lang))).collect();
        let arguments: Vec<_> =
            worded.iter().map(|(name, value)| (*name, value as &dyn Display)).collect();
        let mut text = lang.format(self.key, &arguments);
        if let Some(key) = self.preface {
            text = join_sentences(lang.text(key), &text, lang);
        }
        match self.caution {
            Some(key) => join_sentences(&text, lang.text(key), lang),
            None => text,
        }
    }
}

impl NoteValue {
    pub(crate) fn short_list(items: &[impl ToString]) -> NoteValue {
        NoteValue::ShortList(items.iter().map(ToString::to_string).collect())
    }

    fn text(&self, lang: Lang) -> String {
        match self {
            NoteValue::Single(value) => value.clone(),
            NoteValue::FullList(items) => lang.list(items),
            NoteValue::ShortList(items) => short_list(lang, items),
        }
    }
}

impl<T: Display> From<T> for NoteValue {
    fn from(value: T) -> NoteValue {
        NoteValue::Single(value.to_string())
    }
}
