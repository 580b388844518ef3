//! The words of the *large value*, by which the panels of a contrast are compared.

use sim::event::RecoveryStage;
use text::text;
use view::Lang;
use view::judgement::{health_text, short_reason};
use view::scene::{Amount, ContrastMeasure, Measurement};
use view::words::faults::status_name;
use view::words::names::Naming;

/// The text of the large value by which panels are compared, and the label below it.
pub(crate) fn value_and_label(value: Measurement, naming: Naming<'_>) -> (String, String) {
    let lang = naming.lang;
    let work_or_fail =
        |do_work: bool| lang.text(if do_work { "service-work" } else { "service-fail" }).to_owned();
    // `count` is the number that the label needs: for its plural form, or as a store's ID. It is 0
    // where the label needs none.
    let (amount, count) = match value.amount {
        Amount::Nothing => ("–".to_owned(), 0),
        Amount::Count(count) => (count.to_string(), count),
        Amount::All => (text!(lang, "service-all"), 0),
        Amount::Writes(region, do_work) => {
            return (work_or_fail(do_work), text!(lang, "service-writes", region));
        }
        Amount::Queries(do_work) => return (work_or_fail(do_work), text!(lang, "service-queries")),
        Amount::Unresponsive => (text!(lang, "service-unresponsive"), 0),
        Amount::Waiting => (text!(lang, "service-waiting"), 0),
        Amount::DeadLearners(count) => {
            return (count.to_string(), text!(lang, "measure-dead-learners", count));
        }
        Amount::Percent(percent) => (format!("{percent}%"), 0),
        Amount::OutOf(count, wanted) => (format!("{count}/{wanted}"), 0),
        Amount::Stage(RecoveryStage::Finished) => (text!(lang, "large-finished"), 0),
        Amount::Stage(RecoveryStage::Failed) => (text!(lang, "large-failed"), 0),
        Amount::Stage(RecoveryStage::Idle) => (text!(lang, "large-idle"), 0),
        Amount::Stage(_) => (text!(lang, "large-running"), 0),
        Amount::StoreStatus(store, state) => (status_name(state, lang).to_owned(), store.0),
        Amount::Held(true) => (text!(lang, "large-held"), 0),
        Amount::Hanging => (text!(lang, "large-hangs"), 0),
        Amount::Held(false) => (text!(lang, "large-accepted"), 0),
        Amount::Health(health) => (health_text(health, lang).to_owned(), 0),
    };
    let label = match value.measure {
        ContrastMeasure::Recovery => text!(lang, "measure-recovery"),
        ContrastMeasure::Unavailable => text!(lang, "measure-unavailable", count),
        ContrastMeasure::Change => text!(lang, "measure-change"),
        ContrastMeasure::Tiflash => text!(lang, "measure-tiflash"),
        ContrastMeasure::Stopped => text!(lang, "measure-stopped", count),
        ContrastMeasure::Dead => text!(lang, "measure-dead", count),
        ContrastMeasure::Lost => text!(lang, "measure-lost", count),
        ContrastMeasure::State => text!(naming, "measure-state", store = count),
        ContrastMeasure::Routes => text!(lang, "measure-routes", count),
        ContrastMeasure::Blacklisted => text!(lang, "measure-blacklisted", count),
        ContrastMeasure::Lookups => text!(lang, "measure-lookups", count),
        ContrastMeasure::LogLines => text!(lang, "measure-log-lines", count),
        ContrastMeasure::Voters => text!(lang, "measure-voters"),
        ContrastMeasure::Verdict if value.is_outage_elsewhere => text!(lang, "measure-elsewhere"),
        ContrastMeasure::Verdict => match value.reason {
            Some(code) => short_reason(code, lang).to_owned(),
            None => text!(lang, "measure-verdict"),
        },
    };
    (amount, label)
}

/// A large value with its label, for screen readers: "TiFlash replica: 0%".
pub fn spoken_value(value: Measurement, lang: Lang) -> String {
    let (amount, label) = value_and_label(value, lang.into());
    format!("{label}: {amount}")
}
