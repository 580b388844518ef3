//! Draws the form's fields for PD's settings and the release, and says what the user has changed.

use diagnosis::survival::{ReplicationSettings, TopologyInput, disk_cost_text};
use figure::page_parts::terms;
use sim::Release;
use sim::label_levels::label_levels;
use text::{Lang, text};
use tiup_topology::{MAX_REPLICAS, Topology};
use yew::{Html, html};

use super::FilledForm;
use super::values::{Answer, DESCRIBED_LABELS, FormValues, settings_json};

/// Stands for an empty value.
const NO_VALUE: &str = "–";

/// A field's `name` is PD's name of its setting.
pub(super) fn settings(
    input: Option<TopologyInput<'_>>,
    form: &FilledForm,
    answer: Option<&Answer>,
    lang: Lang,
) -> Html {
    // Without an answer, the form has a mistake, which may be in the settings.
    let heading = match input.zip(answer) {
        Some((input, answer)) => input.settings_heading(answer.original.is_some(), lang),
        None => text!(lang, "settings-described"),
    };
    let notes = input.map(|input| input.settings_notes(lang)).unwrap_or_default();

    let values = &form.values;
    let [replicas, labels, isolation] = ReplicationSettings::NAMES;
    let [old_replicas, old_labels, old_isolation] = changed_values(answer);
    let counts = (1..=MAX_REPLICAS).map(|count| count.to_string()).collect();
    let replicas_choice = choice(replicas, counts, &values.replicas);
    let labels_input = html! {
        <input type="text" name={labels} value={values.labels.clone()} autocapitalize="off"
            spellcheck="false" />
    };
    let isolation_choice = choice(isolation, isolation_levels(form), &values.isolation);
    let fields = [
        field(lang.text("settings-replicas"), replicas, replicas_choice, old_replicas, lang),
        field(lang.text("settings-labels"), labels, labels_input, old_labels, lang),
        field(lang.text("settings-isolation"), isolation, isolation_choice, old_isolation, lang),
    ];
    html! {
        <section class="pd-settings" aria-labelledby="settings-heading">
            <header>
                <b id="settings-heading" data-part="settings-heading">{ heading }</b>
                { for notes.iter().map(|note| html! { <p>{ terms::with_code(note) }</p> }) }
            </header>
            <div class="settings">
                { for fields }
                { release_choice(values, lang) }
            </div>
            <div data-part="changes">{ for answer.map(|answer| changes(answer, lang)) }</div>
        </section>
    }
}

/// The original value of each setting that the user has changed.
fn changed_values(answer: Option<&Answer>) -> [Option<String>; 3] {
    let Some(Answer { check, original: Some(original) }) = answer else {
        return [None, None, None];
    };
    let now = ReplicationSettings::from_topology(&check.topology).values();
    let before = ReplicationSettings::from_topology(&original.topology).values();
    std::array::from_fn(|index| (now[index] != before[index]).then(|| before[index].clone()))
}

fn field(
    title: &'static str,
    name: &'static str,
    control: Html,
    was: Option<String>,
    lang: Lang,
) -> Html {
    html! {
        <div>
            <label><span>{ title }{ " " }<code>{ name }</code></span>{ control }</label>
            <small data-part={format!("was-{name}")}>
                if let Some(value) = was { { text!(lang, "settings-was", value = shown(&value)) } }
            </small>
        </div>
    }
}

fn shown(value: &str) -> String {
    if value.is_empty() { NO_VALUE.to_owned() } else { value.replace(',', ", ") }
}

fn choice(name: &'static str, values: Vec<String>, chosen: &str) -> Html {
    html! {
        <select {name}>
            { for values.iter().map(|value| html! {
                <option value={value.clone()} selected={value == chosen}>{ shown(value) }</option>
            }) }
        </select>
    }
}

/// No level, and each label that the user could put into `location-labels`.
fn isolation_levels(form: &FilledForm) -> Vec<String> {
    let labels = form
        .topology
        .as_ref()
        .map_or_else(|_| DESCRIBED_LABELS.map(str::to_owned).into(), known_labels);
    [vec![String::new()], labels].concat()
}

/// PD's location labels, and then the other labels of the stores.
fn known_labels(topology: &Topology) -> Vec<String> {
    let mut labels = topology.location_labels.clone();
    for level in label_levels(&labels, &topology.stores.iter().collect::<Vec<_>>()) {
        if !labels.iter().any(|label| label == level.label()) {
            labels.push(level.label().to_owned());
        }
    }
    labels
}

/// Offers every patch release, so that the playground shows the one that the user runs.
fn release_choice(values: &FormValues, lang: Lang) -> Html {
    let release = values.release();
    let chosen = release.name_among(Release::later_patch(&values.release).as_slice());
    let is_offered = |other: &Release| *other == release || *other != Release::Proposed;
    let names = Release::ALL.into_iter().filter(is_offered).flat_map(Release::patches).rev();
    html! {
        <div>
            <label>
                <span>{ lang.text("form-release") }</span>
                <select name="release">
                    { for names.map(|name| html! {
                        <option value={name.clone()} selected={name == chosen}>{ &name }</option>
                    }) }
                </select>
            </label>
        </div>
    }
}

/// The disk cost of the changed settings, their pd-ctl commands, and the button that resets them.
fn changes(answer: &Answer, lang: Lang) -> Html {
    let Answer { check, original: Some(original) } = answer else { return Html::default() };
    let before = ReplicationSettings::from_topology(&original.topology);
    let commands = ReplicationSettings::from_topology(&check.topology).commands_from(&before);
    html! {
        <div class="changes">
            <p>
                { disk_cost_text(original.voter_count(), check.voter_count(), lang) }{ " " }
                { lang.text("settings-apply") }
                { for commands.into_iter().map(|command| html! {
                    <code>{ command }</code>
                }) }
            </p>
            <button type="button" data-form="set" data-values={settings_json(&before)}>
                { lang.text("settings-reset") }
            </button>
        </div>
    }
}
