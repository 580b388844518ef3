//! The forms for building a cluster. Each shows the console command that it will run.

use view::control::forms::{FORMS, Form, FormField, FormFieldKind};
use yew::{Callback, Event, Html, InputEvent, SubmitEvent, html};

use crate::effects;
use page_model::Model;
use page_model::choices::build_forms::BuildMsg;
use page_model::messages::Msg;

pub(crate) fn build_forms(model: &Model, send: &Callback<Msg>) -> Html {
    html! {
        <>
            <p class="mute">{ model.choices.lang.text("build-hint") }</p>
            { for FORMS.iter().enumerate().map(|(index, form)| {
                build_form(index, form, model, send)
            }) }
        </>
    }
}

/// The form at `form_index` of `FORMS`: its fields, the resulting command, and its last error.
fn build_form(form_index: usize, form: &Form, model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let onsubmit = send.reform(move |event: SubmitEvent| {
        event.prevent_default();
        Msg::Build(BuildMsg::Submit(form_index))
    });
    // Preview the command that the form would run. It is empty while the fields are invalid.
    let command = match model.state().form_request(form_index, form) {
        Ok(request) => request.to_string(),
        Err(_) => String::new(),
    };
    let error = match &model.choices.build_forms.error {
        Some((failed_form, message)) if *failed_form == form_index => message.clone(),
        _ => String::new(),
    };
    html! {
        <form class="build" {onsubmit} data-testid={format!("build-{}", form.id)}>
            <h3>{ form.title(lang) }</h3>
            { for form.fields.iter().enumerate().map(|(field_index, field)| {
                form_field((form_index, form), (field_index, field), model, send)
            }) }
            <p class="build-line">
                <span class="mute">{ lang.text("build-command") }</span>
                <code>{ command }</code>
            </p>
            <p class="build-wrong" role="alert">{ error }</p>
            <button type="submit" data-testid={format!("do-{}", form.id)}>
                { lang.text("build-do") }
            </button>
        </form>
    }
}

/// A labelled field of a form: a dropdown if its values can be listed, otherwise a text input.
fn form_field(
    (form_index, form): (usize, &Form),
    (field_index, field): (usize, &FormField),
    model: &Model,
    send: &Callback<Msg>,
) -> Html {
    let lang = model.choices.lang;
    let entered = model.state().field_value(form_index, field_index).to_owned();
    let id = format!("{}-{}", form.id, field.id);
    let to_msg = move |event: &Event| {
        Msg::Build(BuildMsg::SetField(form_index, field_index, effects::target_value(event)))
    };

    let view = model.runs.cluster_view(0);
    let control = match field.kind {
        FormFieldKind::OneOf(_) | FormFieldKind::Region | FormFieldKind::Table => html! {
            <select data-testid={id} onchange={send.reform(move |event: Event| to_msg(&event))}>
                { for field.choices(view).into_iter().map(|(value, note)| html! {
                    <option value={value.clone()} selected={value == entered}>
                        { format!("{value} {note}") }
                    </option>
                }) }
            </select>
        },
        FormFieldKind::NewStore
        | FormFieldKind::Zone
        | FormFieldKind::Address
        | FormFieldKind::NewTable
        | FormFieldKind::Number(_) => {
            let is_number =
                matches!(field.kind, FormFieldKind::NewStore | FormFieldKind::Number(_));
            // An empty address is assigned automatically, which the placeholder says.
            let hint = if field.kind == FormFieldKind::Address {
                lang.text("build-any-address")
            } else {
                ""
            };
            html! {
                <input type="text" value={entered} data-testid={id} placeholder={hint}
                    inputmode={is_number.then_some("numeric")} maxlength="60"
                    spellcheck="false" autocomplete="off" autocapitalize="off"
                    oninput={send.reform(move |event: InputEvent| to_msg(&event))} />
            }
        }
    };
    html! { <label><span>{ field.label(lang) }</span>{ control }</label> }
}
