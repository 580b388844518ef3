//! The forms of the sheet that builds a cluster. Each form makes one command from its fields.

use scenario::{ParseError, Request};
use view::control::forms::Form;

use super::state::State;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BuildMsg {
    /// A field was changed: the index of the form, the index of the field, and the new value.
    SetField(usize, usize, String),
    /// Submit the form at this index.
    Submit(usize),
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BuildForms {
    /// The fields' values, by form and field.
    pub values: Vec<Vec<String>>,
    /// The index of the form whose command does not parse, and the error message.
    pub error: Option<(usize, String)>,
}

impl<'a> State<'a> {
    /// The current value of a form's field.
    pub fn field_value(self, form: usize, field: usize) -> &'a str {
        let form = self.choices.build_forms.values.get(form).map(Vec::as_slice).unwrap_or_default();
        form.get(field).map_or("", String::as_str)
    }

    pub fn form_request(self, index: usize, form: &Form) -> Result<Request, ParseError> {
        let values =
            self.choices.build_forms.values.get(index).map(Vec::as_slice).unwrap_or_default();
        form.request(values, self.runs.cluster_view(0))
    }
}
