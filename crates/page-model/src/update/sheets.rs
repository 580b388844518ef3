//! Opens the sheets, and handles the forms of the one that builds a cluster.

use view::control::forms::{FORMS, Form};

use crate::Model;
use crate::choices::action::InputSubmission;
use crate::choices::build_forms::{BuildForms, BuildMsg};
use crate::choices::sheet::SheetKind;
use crate::messages::{Effect, Update};

impl Model {
    /// Opens a sheet in place of the open one. `None` closes it.
    pub fn show_sheet(&mut self, sheet: Option<SheetKind>) -> Update {
        if self.choices.sheet == sheet {
            return Update::nothing();
        }
        let effects = if sheet.is_none() { vec![Effect::CloseSheet] } else { Vec::new() };
        self.choices.sheet = sheet;
        if sheet == Some(SheetKind::Build) {
            self.reset_forms();
        }
        Update { redraw: true, effects }
    }

    /// Fills the forms with default values for the first cluster.
    pub(crate) fn reset_forms(&mut self) {
        let view = self.runs.cluster_view(0);
        let values = FORMS.iter().map(|form| form.initial_values(view)).collect();
        self.choices.build_forms = BuildForms { values, error: None };
    }

    /// Stores the new value of a field, or submits a form.
    pub(crate) fn handle_build_form(&mut self, msg: BuildMsg) -> Update {
        match msg {
            BuildMsg::SetField(form, field, value) => {
                self.choices.build_forms.error = None;
                let stored = self
                    .choices
                    .build_forms
                    .values
                    .get_mut(form)
                    .and_then(|form| form.get_mut(field));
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
        match self.state().form_request(index, form) {
            Ok(request) => {
                self.choices.sheet = None;
                let mut update = self.submit(InputSubmission::Request(request));
                update.effects.insert(0, Effect::CloseSheet);
                update
            }
            Err(error) => {
                self.choices.build_forms.error =
                    Some((index, error.problem.text(self.choices.lang)));
                Update::redraw()
            }
        }
    }
}
