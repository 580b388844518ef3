//! The command palette: a search field above a list of matching entries. An entry that needs an
//! argument opens a *form*: the field then holds its command line, and the list has completions.

use view::Lang;
use view::control::actions::Care;
use yew::{Callback, Component, Context, Html, KeyboardEvent, Properties, classes, html};

use crate::components::drawer::console::help_line;
use crate::components::{send_if_some, send_on_event};
use crate::effects::{self, SavedFocus};
use page_model::choices::overlays::HighlightMove;
use page_model::choices::palette::{Palette, PaletteEntry, PaletteMsg};
use page_model::messages::Msg;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lang: Lang,
    pub(crate) palette: Palette,
    /// The names of the clusters that the commands are sent to.
    pub(crate) target: String,
    pub(crate) send: Callback<Msg>,
}

/// The open palette. It takes the focus, and restores it when it closes.
pub(crate) struct PaletteBox {
    previous_focus: SavedFocus,
    /// The label of the form whose argument has already been selected in the field.
    prepared_form: Option<String>,
}

impl Component for PaletteBox {
    type Message = ();
    type Properties = Props;

    fn create(_ctx: &Context<Self>) -> PaletteBox {
        PaletteBox { previous_focus: SavedFocus::current(), prepared_form: None }
    }

    /// The palette's dialog, over a veil that closes it when clicked.
    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { lang, palette, target, send } = ctx.props();
        let oninput = send.reform(|event: yew::InputEvent| {
            PaletteMsg::Input(effects::target_value(&event)).into()
        });
        let (label, key_hint) = match &palette.form {
            Some(form) => (form.label.as_str(), lang.text("palette-form-keys")),
            None => (lang.text("palette"), lang.text("palette-keys")),
        };
        html! {
            <>
                <div class="menu-veil dim" onclick={send_on_event(send, PaletteMsg::Close.into())}>
                </div>
                <div class="palette" role="dialog" aria-modal="true" data-testid="palette"
                    aria-label={label.to_owned()} onkeydown={send_if_some(send, handle_key)}>
                    <p class="palette-name"><b>{ label }</b><span class="tag">{ target }</span></p>
                    <input type="text" id="palette-input" class="palette-input" role="combobox"
                        data-testid="palette-input" value={palette.typed.clone()} {oninput}
                        aria-label={label.to_owned()} aria-expanded="true" aria-autocomplete="list"
                        aria-controls="palette-list" spellcheck="false" autocomplete="off"
                        aria-activedescendant={palette.highlighted.map(entry_id)}
                        autocapitalize="off" placeholder={lang.text("palette-hint")} />
                    { syntax_error(palette) }
                    { entry_list(palette, label, *lang, send) }
                    if palette.entries.is_empty() && palette.form.is_none() {
                        <p class="palette-none">{ lang.text("palette-nothing") }</p>
                    }
                    if let Some(form) = &palette.form {
                        { help_line(&form.completion, *lang) }
                    }
                    <p class="palette-keys" aria-hidden="true">{ key_hint }</p>
                </div>
            </>
        }
    }

    /// Focuses the field. When a form opens, selects its argument so that typing replaces it.
    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        let palette = &ctx.props().palette;
        if first {
            effects::focus("palette-input");
        }

        // Select the argument only once per form, or each key press would select it again.
        let label = palette.form.as_ref().map(|form| form.label.clone());
        if let Some(form) = &palette.form
            && self.prepared_form != label
        {
            effects::focus("palette-input");
            effects::select_range("palette-input", form.selection.clone());
        }
        self.prepared_form = label;

        if let Some(active) = palette.highlighted {
            effects::scroll_into_view(&entry_id(active));
        }
    }

    fn destroy(&mut self, _ctx: &Context<Self>) {
        self.previous_focus.restore();
    }
}

fn entry_id(index: usize) -> String {
    format!("palette-{index}")
}

/// The list of the entries that match the typed text. `label` names it for screen readers.
fn entry_list(palette: &Palette, label: &str, lang: Lang, send: &Callback<Msg>) -> Html {
    html! {
        <div class="palette-list" id="palette-list" role="listbox" aria-label={label.to_owned()}>
            { for palette.entries.iter().enumerate().map(|(index, entry)| {
                let is_active = palette.highlighted == Some(index);
                palette_row(index, entry, is_active, lang, send)
            }) }
        </div>
    }
}

/// An entry of the list, with its command line, or else the reason why it is disabled.
fn palette_row(
    index: usize,
    entry: &PaletteEntry,
    is_active: bool,
    lang: Lang,
    send: &Callback<Msg>,
) -> Html {
    let class = classes!(
        "palette-entry",
        is_active.then_some("active"),
        entry.disabled_reason.is_some().then_some("idle"),
        (entry.care == Care::Dangerous).then_some("severe"),
    );
    html! {
        <div {class} id={entry_id(index)} role="option" aria-selected={is_active.to_string()}
            key={index}
            aria-disabled={entry.disabled_reason.is_some().then_some("true")}
            onclick={send_on_event(send, PaletteMsg::Choose(Some(index)).into())}>
            if !entry.group.is_empty() {
                <span class="palette-of">{ &entry.group }</span>
            }
            <span class="palette-label">{ &entry.label }</span>
            if entry.is_recent {
                <span class="tag">{ lang.text("palette-recent") }</span>
            }
            if let Some(reason) = &entry.disabled_reason {
                <em>{ reason }</em>
            } else {
                <code>{ &entry.line }</code>
            }
        </div>
    }
}

/// The error in the form's command line, with an arrow that points at the offending word.
fn syntax_error(palette: &Palette) -> Html {
    const MAX_INDENT: usize = 80;
    let Some((column, text)) = palette.form.as_ref().and_then(|form| form.error.as_ref()) else {
        return Html::default();
    };
    // The column counts from 1.
    let indent = " ".repeat(column.saturating_sub(1).min(MAX_INDENT));
    html! { <pre class="palette-wrong" role="alert">{ format!("{indent}↑\n{text}") }</pre> }
}

/// The message for a key press in the palette, or `None` to leave the key to the text field.
fn handle_key(event: KeyboardEvent) -> Option<Msg> {
    let msg = match event.key().as_str() {
        "ArrowDown" => PaletteMsg::MoveHighlight(HighlightMove::Next),
        "ArrowUp" => PaletteMsg::MoveHighlight(HighlightMove::Previous),
        "PageDown" => PaletteMsg::MoveHighlight(HighlightMove::Last),
        "PageUp" => PaletteMsg::MoveHighlight(HighlightMove::First),
        // Without an index, the highlighted entry is chosen.
        "Enter" => PaletteMsg::Choose(None),
        "Tab" => PaletteMsg::Complete,
        "Escape" => PaletteMsg::Close,
        _ => return None,
    };
    event.prevent_default();
    event.stop_propagation();
    Some(msg.into())
}
