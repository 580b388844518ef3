//! The Region filter: its text field, chips that toggle common filter words, and the match count.

use text::text;
use view::Lang;
use view::picture::filter::{self, DIFFERS};
use view::state::flags::RegionFlag;
use view::words::flags as words;
use yew::{Callback, Html, classes, html};

use crate::components::{send_if_some, send_on_event};
use crate::effects;
use page_model::Model;
use page_model::choices::filter::{FILTER_FIELD_ID, FilterMsg};
use page_model::messages::Msg;

/// The filter's field, its chips, and its error or match count. `view_switch`, which chooses
/// between picture, heatmap and table, is placed beside the field.
pub(crate) fn filter_bar(model: &Model, view_switch: Html, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let filter = &model.choices.filter;
    let (matching, total) = model.shown.regions().matches_and_total;
    let chip_counts = model.shown.regions().chip_counts(&model.runs.frame);
    let oninput = send.reform(|event: yew::InputEvent| {
        Msg::Filter(FilterMsg::SetText(effects::target_value(&event)))
    });
    // Escape clears the field, and must not also act as the page's shortcut.
    let onkeydown = send_if_some(send, |event: yew::KeyboardEvent| {
        if event.key() != "Escape" {
            return None;
        }
        event.stop_propagation();
        Some(Msg::Filter(FilterMsg::SetText(String::new())))
    });
    let clear = send_on_event(send, Msg::Filter(FilterMsg::SetText(String::new())));
    html! {
        <search class="filter">
            <label class="filter-field">
                <span class="unseen">{ lang.text("filter") }</span>
                <svg class="lens" width="13" height="13" viewBox="0 0 13 13" aria-hidden="true">
                    <path d="M1.5 5.2 a3.7 3.7 0 1 0 7.4 0 a3.7 3.7 0 1 0 -7.4 0 M8 8 L12 12" />
                </svg>
                <input id={FILTER_FIELD_ID} type="text" autocomplete="off" spellcheck="false"
                    data-testid="filter" value={filter.text.clone()}
                    placeholder={lang.text("filter")}
                    title={lang.text("filter-hint")}
                    aria-invalid={filter.error.is_some().to_string()}
                    aria-describedby="filter-said" {oninput} {onkeydown} />
                <kbd aria-hidden="true">{ "/" }</kbd>
            </label>
            { view_switch }
            <div class="chips" role="group" aria-label={lang.text("filter")}>
                { for chip_counts.map(|(word, count)| chip(model, word, count, send)) }
            </div>
            <span class="filter-said" id="filter-said" role="status" data-testid="filter-said">
                if let Some(error) = &filter.error {
                    <span class="bad">{ error.text(lang) }</span>
                } else if total == 0 {
                    { lang.text("filter-none-runs") }
                } else if matching == 0 {
                    { lang.text("filter-no-region") }
                } else if matching < total || !filter.text.is_empty() {
                    { text!(lang, "filter-found", found = matching, all = total) }
                }
            </span>
            if !filter.text.is_empty() {
                <button type="button" class="quiet" onclick={clear}>
                    { lang.text("filter-clear") }
                </button>
            }
        </search>
    }
}

/// A button that adds `word` to the filter or removes it. `count` Regions match the word.
fn chip(model: &Model, word: &'static str, count: usize, send: &Callback<Msg>) -> Html {
    let is_on = filter::has_word(&model.choices.filter.text, word);
    let class = classes!("chip", is_on.then_some("on"), (count == 0).then_some("none"));
    html! {
        <button type="button" {class} key={word} aria-pressed={is_on.to_string()}
            title={word} data-testid={format!("chip-{word}")}
            onclick={send_on_event(send, Msg::Filter(FilterMsg::ToggleChip(word)))}>
            { chip_label(word, model.choices.lang) }{ " " }<b>{ count }</b>
        </button>
    }
}

/// The translated label of a filter word.
fn chip_label(word: &str, lang: Lang) -> &'static str {
    match RegionFlag::ALL.into_iter().find(|flag| flag.name() == word) {
        Some(flag) => words::region_flag_name(flag, lang),
        None if word == DIFFERS => lang.text("region-differs"),
        None => lang.text("region"),
    }
}
