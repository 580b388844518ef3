//! The fields of a JSON or YAML document in a command, with errors at the argument that holds it.

use serde_json::Value;
use sim::limits::MAX_COUNT;

use crate::read::error::{ParseError, Problem};
use crate::read::flags::plain_name;
use crate::read::words::{Word, number_up_to};

/// Reads an argument as JSON.
pub(crate) fn parse(argument: Word<'_>) -> Result<Value, ParseError> {
    serde_json::from_str(argument.text)
        .map_err(|error| argument.error(Problem::Json(error.to_string())))
}

/// A part of a document. As in Go, one that is absent has its type's zero value.
#[derive(Clone, Copy)]
pub(crate) struct DocumentField<'a> {
    pub(crate) value: &'a Value,
    /// The argument that holds the document, at which errors are reported.
    pub(crate) argument: Word<'a>,
}

impl<'a> DocumentField<'a> {
    pub(crate) fn get(self, key: &str) -> DocumentField<'a> {
        DocumentField { value: &self.value[key], ..self }
    }

    pub(crate) fn is_absent(self) -> bool {
        self.value.is_null()
    }

    fn text(self) -> String {
        self.value.as_str().map_or_else(|| self.value.to_string(), str::to_owned)
    }

    pub(crate) fn expected(self, expected_key: &'static str) -> ParseError {
        Word { text: &self.value.to_string(), ..self.argument }.expected(expected_key)
    }

    /// A name that [`plain_name`] accepts.
    pub(crate) fn name(self) -> Result<String, ParseError> {
        match plain_name(Word { text: &self.text(), ..self.argument }) {
            Ok(name) if !self.is_absent() => Ok(name),
            Ok(_) | Err(_) => Err(self.expected("expect-plain-name")),
        }
    }

    pub(crate) fn name_or_empty(self) -> Result<String, ParseError> {
        if self.is_absent() || self.value == "" { Ok(String::new()) } else { self.name() }
    }

    /// The field as a count, or `default` if it is absent.
    pub(crate) fn number_or(self, default: u64) -> Result<u64, ParseError> {
        if self.is_absent() {
            return Ok(default);
        }
        // An error shows the value as it is in the document, with any quotation marks.
        let shown = Word { text: &self.value.to_string(), ..self.argument };
        number_up_to(MAX_COUNT, shown, &self.text(), "expect-number")
    }

    pub(crate) fn is_true(self) -> Result<bool, ParseError> {
        if self.is_absent() {
            return Ok(false);
        }
        self.value.as_bool().ok_or_else(|| self.expected("expect-boolean"))
    }

    /// Parses each item of an array with `read`. An absent field is an empty list.
    pub(crate) fn list<T>(
        self,
        read: impl Fn(DocumentField<'a>) -> Result<T, ParseError>,
    ) -> Result<Vec<T>, ParseError> {
        match self.value.as_array() {
            Some(items) => {
                items.iter().map(|value| read(DocumentField { value, ..self })).collect()
            }
            None if self.is_absent() => Ok(Vec::new()),
            None => Err(self.expected("expect-json-list")),
        }
    }

    /// The keys and values of an object. Keys must be plain names. An absent field has no entries.
    pub(crate) fn entries(self) -> Result<Vec<(String, DocumentField<'a>)>, ParseError> {
        let entry = |(key, value): (&String, &'a Value)| {
            let key =
                DocumentField { value: &key.as_str().into(), argument: self.argument }.name()?;
            Ok((key, DocumentField { value, ..self }))
        };
        match self.value.as_object() {
            Some(map) => map.iter().map(entry).collect(),
            None if self.is_absent() => Ok(Vec::new()),
            None => Err(self.expected("expect-json-object")),
        }
    }
}
