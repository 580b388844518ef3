//! Refusals say what makes them so and what would be right.

use super::*;
use crate::choices::console::answer_entries;
use crate::choices::menu::MenuNote;

#[test]
fn a_refusal_offers_the_causes_of_what_makes_it_so() {
    let mut model = played(3);
    type_line(&mut model, "stop store 6");
    send(&mut model, TICK);
    type_line(&mut model, "stop store 6");
    let entry = model.choices.console.entries.last().expect("it is answered").clone();
    assert_eq!(entry.kind, console::EntryKind::Refused);
    let asked = entry.why.expect("somebody stopped it");
    send(&mut model, Msg::SidePanel(SidePanelMsg::AskWhy(asked, "why-last-0".to_owned())));
    let answer = model.shown.panel().why.clone().expect("somebody asked");
    let causes = answer.path.as_ref().map(|path| path.causes.clone()).expect("it has causes");
    assert_eq!(causes[0].text, "TiKV 6 stopped");
    assert_eq!(causes.len(), 2, "{causes:?}");
    assert!(entry.hint.is_some());
}

#[test]
fn a_refusal_that_nothing_has_caused_only_says_what_would_be_right() {
    let mut model = page();
    type_line(&mut model, "stop store 77");
    let entry = model.choices.console.entries.last().expect("it is answered");
    assert_eq!(entry.why, None);
    let right = entry.hint.expect("there are other stores").text(true, Lang::En);
    assert!(right.contains("pd-ctl store"), "{right}");
}

#[test]
fn jq_filters_an_answer_once_it_is_there() {
    let mut model = page();
    type_line(&mut model, "region --jq=.count");
    let waiting = model.choices.console.take_jq_queue();
    let [(json, filter)] = waiting.as_slice() else { panic!("both clusters answer the same") };
    assert!(json.starts_with("{\"count\":"), "{json}");
    assert_eq!(filter, ".count");
    let filtered = |text| {
        let (json, filter) = (json.clone(), filter.clone());
        Msg::Console(ConsoleMsg::Filtered { json, filter, text })
    };
    send(&mut model, filtered(Some("44".to_owned())));
    let entry = model.choices.console.entries.last().expect("it is answered").clone();
    assert_eq!((entry.text.as_str(), entry.jq_filter), ("44", None));
    // What was filtered already stays.
    send(&mut model, filtered(None));
    assert_eq!(model.choices.console.entries.last().map(|entry| entry.kind), Some(entry.kind));
    assert!(model.choices.console.take_jq_queue().is_empty());
}

#[test]
fn several_pasted_lines_are_several_commands() {
    let mut model = page();
    let text = "» stop store 5\nnonsense\nSELECT store_id\n  FROM tikv_store_status;\n";
    send(&mut model, Msg::Console(ConsoleMsg::Paste(text.to_owned())));
    let entries = model.choices.console.entries.iter();
    let lines: Vec<&str> = entries.map(|entry| entry.line.as_str()).collect();
    let select = "SELECT STORE_ID FROM information_schema.tikv_store_status;";
    assert_eq!(lines, ["nonsense", "stop store 5", select], "what cannot be read is told first");
}

#[test]
fn undo_passes_over_refused_commands_and_the_wait_that_belongs_to_them() {
    let mut model = page();
    type_line(&mut model, "stop store 77");
    assert!(!model.state().can_undo());
    type_line(&mut model, "stop store 6");
    let before = model.runs.cluster_view(0).fingerprint;
    for line in [
        &Request::Command(sim::PdCommand::StopPd.into()).to_string(),
        "wait until disconnected 6 for at most 1s",
        "pd-ctl unsafe remove-failed-stores 6",
        "stop store 6",
    ] {
        type_line(&mut model, line);
    }
    assert_eq!(model.runs.run().record().inputs.len(), 6);
    send(&mut model, Msg::Branch(BranchMsg::Undo));
    replay(&mut model);
    assert_eq!(model.runs.cluster_view(0).fingerprint, before, "PD runs again");
}

#[test]
fn a_refused_click_names_no_command_to_type() {
    let mut model = page();
    type_line(&mut model, &Request::Command(sim::PdCommand::StopPd.into()).to_string());
    type_line(&mut model, "pd-ctl unsafe remove-failed-stores 6");
    let entry = model.choices.console.entries.last().expect("it is answered");
    assert_eq!(
        MenuNote::from_refusal(entry, Lang::En).text,
        "PD answers only while it has a leader."
    );
    assert_eq!(
        entry.hint.expect("it is refused").text(true, Lang::En),
        "PD answers only while it has a leader. To see the faults in effect, run `faults`."
    );
}

#[test]
fn a_full_width_colon_or_comma_is_pointed_out() {
    let mut model = page();
    for line in [
        "tiup cluster stop regionscope -N tikv-1\u{ff1a}20160",
        "stop store 5\u{ff0c}6",
        "tikv-ctl --host tikv-1\u{ff1a}20160 raft region",
    ] {
        type_line(&mut model, line);
        let right = model.choices.console.entries.last().and_then(|entry| entry.hint);
        assert_eq!(right.and_then(|right| right.fact), Some("instead-half-width"), "{line}");
    }
}

#[test]
fn filters_follow_jq_and_clear_empties_the_console() {
    let mut model = page();
    type_line(&mut model, "pd-ctl store --jq='.stores[].store.id' | wc -l");
    let json = model.choices.console.entries.last().expect("it is answered").text.clone();
    let (filter, text) = (".stores[].store.id".to_owned(), Some("1\n2\n3\n".to_owned()));
    send(&mut model, Msg::Console(ConsoleMsg::Filtered { json, filter, text }));
    assert_eq!(model.choices.console.entries.last().map(|entry| entry.text.as_str()), Some("3"));
    type_line(&mut model, "clear");
    assert!(model.choices.console.entries.is_empty());
}

#[test]
fn help_begins_with_the_commands_of_the_lesson() {
    let entry = {
        let lesson = library::load("scale-out").expect("it is in the library");
        let releases = [lesson.releases[0]];
        let mut run = Run::from_releases(lesson, &releases, None).expect("it can be run");
        run.issue(scenario::parse("help").expect("it is a command"), ClusterTarget::All);
        answer_entries(&run, run.issued().len() - 1, Lang::En).remove(0)
    };
    let lines: Vec<&str> = entry.text.lines().collect();
    assert_eq!(lines[0], "Real commands for this scenario");
    assert!(lines[1].starts_with("  tiup cluster display") && lines.len() < 20, "{lines:?}");
}
