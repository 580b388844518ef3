//! A text in both languages, as scenarios and the messages about them have it.

use text::Lang;

/// A text in English and Chinese. If one language is empty, the other stands in for it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Text {
    pub en: String,
    pub zh: String,
}

impl Text {
    /// Builds a text by calling `text_in` for each language.
    pub fn from_fn(text_in: impl Fn(Lang) -> String) -> Text {
        Text { en: text_in(Lang::En), zh: text_in(Lang::Zh) }
    }

    /// The text in `lang`, or in the other language if that is empty.
    pub fn get(&self, lang: Lang) -> &str {
        let (preferred, fallback) = match lang {
            Lang::En => (&self.en, &self.zh),
            Lang::Zh => (&self.zh, &self.en),
        };
        if preferred.is_empty() { fallback } else { preferred }
    }

    pub fn is_empty(&self) -> bool {
        self.en.is_empty() && self.zh.is_empty()
    }
}
