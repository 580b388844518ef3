//! The forms for building a cluster: what was given, and what is wrong with it.

use scenario::{ParseError, Request};
use view::control::build::{FORMS, Form};

use super::{Effect, Model, Update};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum BuildMsg {
    /// A field of a form was changed: the form, the field, the value.
    Give(usize, usize, String),
    Do(usize),
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Build {
    /// By form, by field.
    values: Vec<Vec<String>>,
    /// Which form cannot be carried out, and the tool's words.
    pub(crate) wrong: Option<(usize, String)>,
}

impl Model {
    /// Fills the forms with what the first world suggests.
    pub(super) fn begin_forms(&mut self) {
        let view = self.world(0);
        let values = FORMS.iter().map(|form| form.values(view)).collect();
        self.build = Build { values, wrong: None };
    }

    pub(crate) fn use_forms(&mut self, msg: BuildMsg) -> Update {
        match msg {
            BuildMsg::Give(form, field, value) => {
                self.build.wrong = None;
                let given = self.build.values.get_mut(form).and_then(|form| form.get_mut(field));
                if let Some(given) = given {
                    *given = value;
                }
                Update::redraw()
            }
            BuildMsg::Do(at) => match FORMS.get(at) {
                Some(form) => self.run_form(at, form),
                None => Update::nothing(),
            },
        }
    }

    fn run_form(&mut self, at: usize, form: &Form) -> Update {
        match self.form_request(at, form) {
            Ok(request) => {
                self.sheet = None;
                let mut update = self.choose(request);
                update.effects.insert(0, Effect::CloseSheet);
                update
            }
            Err(error) => {
                self.build.wrong = Some((at, error.problem.text(self.lang)));
                Update::redraw()
            }
        }
    }

    pub(crate) fn given(&self, form: usize, field: usize) -> &str {
        let form = self.build.values.get(form).map(Vec::as_slice).unwrap_or_default();
        form.get(field).map_or("", String::as_str)
    }

    pub(crate) fn form_request(&self, at: usize, form: &Form) -> Result<Request, ParseError> {
        let values = self.build.values.get(at).map(Vec::as_slice).unwrap_or_default();
        form.request(values, self.world(0))
    }
}
