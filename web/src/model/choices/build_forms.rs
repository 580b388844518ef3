//! The forms of the sheet that builds a cluster. Each form makes one command from its fields.

use scenario::{ParseError, Request};
use view::control::forms::{FORMS, Form};

use crate::model::update::inputs::InputSubmission;
use crate::model::{Effect, Model, Update};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum BuildMsg {
    /// A field was changed: the index of the form, the index of the field, and the new value.
    SetField(usize, usize, String),
    /// Submit the form at this index.
    Submit(usize),
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct BuildForms {
    /// The fields' values, by form and field.
    values: Vec<Vec<String>>,
    /// The index of the form whose command does not parse, and the error message.
    pub(crate) error: Option<(usize, String)>,
}

impl Model {
    /// Fills the forms with default values for the first cluster.
    pub(crate) fn reset_forms(&mut self) {
        let view = self.cluster_view(0);
        let values = FORMS.iter().map(|form| form.initial_values(view)).collect();
        self.build_forms = BuildForms { values, error: None };
    }

    /// Stores the new value of a field, or submits a form.
    pub(crate) fn handle_build_form(&mut self, msg: BuildMsg) -> Update {
        match msg {
            BuildMsg::SetField(form, field, value) => {
                self.build_forms.error = None;
                let stored =
                    self.build_forms.values.get_mut(form).and_then(|form| form.get_mut(field));
                if let Some(stored) = stored {
                    *stored = value;
                }
                Update::redraw()
            }
            BuildMsg::Submit(index) => match FORMS.get(index) {
                Some(form) => self.submit_form(index, form),
                None => Update::nothing(),
            },
        }
    }

    /// Submits the command of the form at `index` and closes the sheet, or shows its parse error.
    fn submit_form(&mut self, index: usize, form: &Form) -> Update {
        match self.form_request(index, form) {
            Ok(request) => {
                self.sheet = None;
                let mut update = self.submit(InputSubmission::Request(request));
                update.effects.insert(0, Effect::CloseSheet);
                update
            }
            Err(error) => {
                self.build_forms.error = Some((index, error.problem.text(self.lang)));
                Update::redraw()
            }
        }
    }

    /// The current value of a form's field.
    pub(crate) fn field_value(&self, form: usize, field: usize) -> &str {
        let form = self.build_forms.values.get(form).map(Vec::as_slice).unwrap_or_default();
        form.get(field).map_or("", String::as_str)
    }

    pub(crate) fn form_request(&self, index: usize, form: &Form) -> Result<Request, ParseError> {
        let values = self.build_forms.values.get(index).map(Vec::as_slice).unwrap_or_default();
        form.request(values, self.cluster_view(0))
    }
}
