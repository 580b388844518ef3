//! The forms of the sheet that builds a cluster. Each form makes one command from its fields.

use scenario::{ParseError, Request};
use view::control::build::{FORMS, Form};

use super::{Effect, Model, Submission, Update};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum BuildMsg {
    /// A field was changed: the index of the form, the index of the field, and the new value.
    Give(usize, usize, String),
    /// Submit the form at this index.
    Do(usize),
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Build {
    /// The fields' values, by form and field.
    values: Vec<Vec<String>>,
    /// The index of the form whose command does not parse, and the error message.
    pub(crate) wrong: Option<(usize, String)>,
}

impl Model {
    /// Fills the forms with default values for the first cluster.
    pub(super) fn begin_forms(&mut self) {
        let view = self.world(0);
        let values = FORMS.iter().map(|form| form.values(view)).collect();
        self.build = Build { values, wrong: None };
    }

    /// Stores the new value of a field, or submits a form.
    pub(crate) fn use_forms(&mut self, msg: BuildMsg) -> Update {
        match msg {
            BuildMsg::Give(form, field, value) => {
                self.build.wrong = None;
                let stored = self.build.values.get_mut(form).and_then(|form| form.get_mut(field));
                if let Some(stored) = stored {
                    *stored = value;
                }
                Update::redraw()
            }
            BuildMsg::Do(index) => match FORMS.get(index) {
                Some(form) => self.run_form(index, form),
                None => Update::nothing(),
            },
        }
    }

    /// Submits the command of the form at `index` and closes the sheet, or shows its parse error.
    fn run_form(&mut self, index: usize, form: &Form) -> Update {
        match self.form_request(index, form) {
            Ok(request) => {
                self.sheet = None;
                let mut update = self.submit(Submission::Request(request));
                update.effects.insert(0, Effect::CloseSheet);
                update
            }
            Err(error) => {
                self.build.wrong = Some((index, error.problem.text(self.lang)));
                Update::redraw()
            }
        }
    }

    /// The current value of a form's field.
    pub(crate) fn given(&self, form: usize, field: usize) -> &str {
        let form = self.build.values.get(form).map(Vec::as_slice).unwrap_or_default();
        form.get(field).map_or("", String::as_str)
    }

    pub(crate) fn form_request(&self, index: usize, form: &Form) -> Result<Request, ParseError> {
        let values = self.build.values.get(index).map(Vec::as_slice).unwrap_or_default();
        form.request(values, self.world(0))
    }
}
