//! The warning about a withdrawn cure or story. It cannot be closed.

use figure::page_parts::header::language_folder;
use scenario::library;
use scenario::withdrawn::Withdrawal;
use yew::{Html, html};

use super::links::library_root;
use page_model::Model;
use page_model::choices::screen::LayoutMode;

/// The warnings above the clusters, about what the run plays.
pub(crate) fn played_warnings(model: &Model) -> Html {
    let played = model.runs.on_screen().played_withdrawals().into_iter();
    played.map(|withdrawal| warning(model, withdrawal, "alert")).collect()
}

/// The warning beside the step with this index in a list of cures, if that step is withdrawn.
pub(crate) fn cure_warning(model: &Model, step: usize) -> Option<Html> {
    Some(warning(model, model.runs.on_screen().withdrawals.cure(step)?, "note"))
}

fn warning(model: &Model, withdrawal: Withdrawal, role: &'static str) -> Html {
    let lang = model.choices.lang;
    html! {
        <p class="withdrawn" {role}>
            <b>{ withdrawal.headline(lang) }</b>
            <span>{ withdrawal.reason(lang) }</span>
            { for correction_link(model) }
        </p>
    }
}

/// The link to the current story's page, or to the lab if the site has no such page. `None` in a
/// single file, which has no site.
fn correction_link(model: &Model) -> Option<Html> {
    let lang = model.choices.lang;
    let root = model.choices.screen.site_root.as_deref()?;
    let id = &model.runs.on_screen().scenario.id;
    let is_incident = library::incident_ids().any(|incident| incident == id);

    let href = if is_incident && library_root(model).is_some() {
        format!("{root}{}incidents/{id}.html", language_folder(lang))
    } else {
        format!("{root}lab/?incident={id}&lang={}", lang.tag())
    };
    let label = if is_incident { "withdrawn-open-story" } else { "withdrawn-open-exercise" };
    let target = (model.choices.mode == LayoutMode::Embed).then_some("_blank");
    Some(html! { <a {href} {target}>{ lang.text(label) }{ " →" }</a> })
}
