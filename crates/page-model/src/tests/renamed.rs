//! Share leaves out the names of a user's cluster, unless the user keeps them.

use std::mem::{Discriminant, discriminant};

use scenario::{OpenedRun, SavedRun, Scenario};
use sim::prng::Prng;
use sim::{EventId, EventKind};

use super::course_tab::CourseTab;
use super::tab::{MemoryArea, Tab};
use super::*;
use crate::choices::classroom::editor::{EditorMsg, OutputMsg, StorySource};
use crate::choices::share::ExportFormat;
use crate::choices::viewing::ViewMsg;
use crate::messages::HtmlContent;

/// A story on a cluster with seeded names, as "Check your cluster" and the editor would write it.
struct SeededCluster {
    file: String,
    /// The parts of all names. Each begins with `qx`, which no other word does.
    names: Vec<String>,
    /// Commands with names, for a user to type.
    commands: Vec<String>,
}

impl SeededCluster {
    fn new(seed: u64) -> SeededCluster {
        let mut prng = Prng::new(seed);
        let mut names = Vec::new();
        let mut new_name = |prng: &mut Prng| {
            let letters: String = (0..4).map(|_| char::from(b'a' + prng.below(26) as u8)).collect();
            names.push(format!("qx{letters}{}", names.len()));
            names[names.len() - 1].clone()
        };
        let [cluster, domain, label, database, table, member, new_table, new_host] =
            [(); 8].map(|()| new_name(&mut prng));
        let zones = [(); 3].map(|()| new_name(&mut prng));

        let mut file = format!(
            "scenario {cluster}-outage\ntitle en Outage of {cluster}\ntitle zh {cluster}的故障\n\
             opening en Clients write to {table}.\nreleases 8.5.8\nnames hosts\n\
             cluster-name {cluster}\nlocation-labels zone,{label},host\n"
        );
        let mut machines = Vec::new();
        for (index, zone) in zones.iter().cycle().take(prng.between(4, 12) as usize).enumerate() {
            let [machine, rack] = [(); 2].map(|()| new_name(&mut prng));
            let (id, host) = (index + 1, format!("{machine}.{domain}.net"));
            let labels = format!("zone {zone} label {label} {rack} label host {machine}");
            file += &format!("store {id} tikv {labels} address {host}:20160\n");
            if prng.once_in(3) {
                file += &format!("store {} tikv {labels} address {host}:20161\n", id + 100);
            }
            if id <= 3 {
                file += &format!("pd {id} address {host}:2379 name {member}-{id}\n");
            }
            machines.push(machine);
        }

        let (machine, zone) = (prng.one_of(&machines), prng.one_of(&zones));
        file += &format!(
            "table {database}.{table} regions 2\n\
             step\n load {database}.{table} 1/s\n wait 12s\n\
             step\ntitle en {} fails\ntitle zh {machine}在可用区{zone}宕机\n\
             look {database}.{table} on 1\nsay en Ask {member}-2 about {table} in {zone}.\n\
             \x20tiup cluster stop {cluster} -N {machine}.{domain}.net:20160\n wait 15s\n",
            machine.to_uppercase()
        );
        let commands = vec![
            format!("CREATE TABLE {database}.{new_table} (id BIGINT PRIMARY KEY);"),
            format!("add store 50 tikv zone {zone} address {new_host}.{domain}.net:20160"),
            format!("stop zone {}", zones[0]),
        ];
        SeededCluster { file, names, commands }
    }

    /// A tab that has played the story and the commands.
    fn played(&self, storage: &MemoryArea) -> Tab {
        let scenario = Scenario::parse("seeded", &self.file).expect(&self.file);
        let mut run = Run::with_story_queued(scenario.clone());
        run.finish_script();
        for line in &self.commands {
            let names = run.node_names(ClusterTarget::All);
            for request in run.parse_typed(line, ClusterTarget::All, &names).expect(line) {
                run.issue(request, ClusterTarget::All);
            }
            run.advance(run.now().after(5_000));
        }
        let saved = SavedRun { scenario, record: run.record().clone(), viewed_at: None };
        let mut tab = Tab::new(storage);
        tab.paste(&saved.to_file());
        tab
    }

    /// The editor with the story, and with its Share menu open.
    fn in_editor(&self) -> CourseTab {
        let mut tab = CourseTab::new(&MemoryArea::default(), "?page=write");
        tab.send(EditorMsg::Open(StorySource::File(Ok(self.file.clone()))));
        tab.send(OutputMsg::OpenMenu);
        tab
    }
}

/// An output of Share: its name, and all its text after unpacking.
type Output = (&'static str, String);

fn unpack(link: &str) -> String {
    scenario::file_from_link(link).expect("it is a link")
}

/// The text of all that a message copies or downloads, with the names of the files.
#[expect(clippy::wildcard_enum_match_arm, reason = "only these effects give something out")]
fn given_out(model: &mut Model, msg: impl Into<Msg>) -> String {
    let mut output = String::new();
    for effect in model.update(msg.into()).effects {
        output += &match effect {
            Effect::CopyToClipboard(link) => unpack(&link),
            Effect::Download { name, text, .. } | Effect::DownloadPng { name, svg: text } => {
                name + &text
            }
            Effect::DownloadPngArchive { name, pictures } => format!("{name}{pictures:?}"),
            Effect::PackHtmlFile { run, title, .. } => title + &unpack(&run),
            _ => continue,
        };
    }
    assert_ne!(output, "", "nothing is given out");
    output
}

/// All that the open dialog gives out, except for the run file.
fn dialog_outputs(model: &mut Model) -> Vec<Output> {
    let share = &model.choices.share;
    let pictures = share.pictures.clone().expect("they have been drawn");
    let [wide, narrow] = pictures.posters;
    let export = |format| Msg::Share(ShareMsg::Export(format));
    vec![
        ("the embed's run", unpack(&share.link)),
        ("the embed's ID", share.scenario_id.clone()),
        ("the English title", share.title.en.clone()),
        ("the Chinese title", share.title.zh.clone()),
        ("the wide poster", wide),
        ("the narrow poster", narrow),
        ("the preview", pictures.preview.texts().collect()),
        ("the link", given_out(model, Msg::Share(ShareMsg::CopyLink))),
        ("the PNG", given_out(model, export(ExportFormat::Png))),
        ("the SVG", given_out(model, export(ExportFormat::Svg))),
        ("the diagram", given_out(model, export(ExportFormat::Mermaid))),
    ]
}

/// All that the editor's open menu gives out, except for the story's file.
fn editor_outputs(tab: &mut CourseTab) -> Vec<Output> {
    let shared = tab.editor().shared().expect("the story has no error");
    let [wide, narrow] = tab.editor().posters.clone().expect("they have been drawn");
    let model = &mut tab.model;
    vec![
        ("the link", unpack(shared.link.as_ref().expect("it is short"))),
        ("the English title", shared.scenario.title.en.clone()),
        ("the Chinese title", shared.scenario.title.zh.clone()),
        ("the wide poster", wide),
        ("the narrow poster", narrow),
        ("the pictures", given_out(model, OutputMsg::SavePictures)),
        ("the HTML file", given_out(model, OutputMsg::SaveHtml(HtmlContent::Story))),
        ("the HTML file's name", given_out(model, OutputMsg::Packed(Some(String::new())))),
    ]
}

/// A picture shortens long names, so the test looks for the beginning that all of them have.
fn assert_no_names(outputs: &[Output]) {
    for (output, text) in outputs {
        assert!(!text.to_lowercase().contains("qx"), "{output} has a name: {text}");
    }
}

fn assert_names(outputs: &[Output]) {
    for (output, text) in outputs {
        assert!(text.to_lowercase().contains("qx"), "{output} has no name: {text}");
    }
}

/// The time, the kind and the causes of each event. A fingerprint would include the labels' names.
fn history(run: &Run) -> Vec<(Millis, Discriminant<EventKind>, Vec<EventId>)> {
    let events = run.clusters()[0].cluster.events().iter();
    events.map(|event| (event.at, discriminant(&event.kind), event.causes.clone())).collect()
}

fn keep_names(tab: &mut Tab, keeps_names: bool) {
    tab.send(Msg::Share(ShareMsg::KeepNames(keeps_names)));
}

mod random {
    use super::*;

    #[test]
    fn no_output_of_the_dialog_has_a_name_and_the_run_ends_alike() {
        for seed in seeds::sample(3, 20) {
            let cluster = SeededCluster::new(seed);
            let mut tab = cluster.played(&MemoryArea::default());
            tab.model.choices.lang = Lang::ALL[seed as usize % Lang::ALL.len()];
            tab.send(Msg::View(ViewMsg::Messages));
            frame(&mut tab.model);

            tab.send(Msg::Share(ShareMsg::Show));
            assert_no_names(&dialog_outputs(&mut tab.model));
            let opened = OpenedRun::from_link(&tab.model.choices.share.link).expect("it opens");
            let run = Run::replay(opened.saved.scenario, &opened.saved.record).expect("it fits");
            assert!(history(&run) == history(tab.model.runs.run()), "seed {seed}");
            assert_eq!(opened.outcome.expect("the link has one").notice(&run), None);

            keep_names(&mut tab, true);
            assert_names(&dialog_outputs(&mut tab.model));
            let file = unpack(&tab.model.choices.share.link);
            for name in &cluster.names {
                assert!(file.contains(name), "{name} is not in {file}");
            }
        }
    }

    #[test]
    fn no_output_of_the_editor_has_a_name_and_the_story_ends_alike() {
        let ending = |tab: &CourseTab| {
            let link = tab.editor().shared().expect("it has no error").link.expect("it is short");
            let story = SavedRun::from_link(&link).expect("it opens").scenario;
            let mut run = Run::with_story_queued(story);
            run.finish_script();
            history(&run)
        };
        for seed in seeds::sample(3, 20) {
            let mut tab = SeededCluster::new(seed).in_editor();
            assert_no_names(&editor_outputs(&mut tab));
            let renamed_ending = ending(&tab);

            tab.send(OutputMsg::KeepNames(true));
            assert_names(&editor_outputs(&mut tab));
            assert!(renamed_ending == ending(&tab), "seed {seed}");
        }
    }
}

#[test]
fn the_editors_posters_lose_the_names_at_once_and_are_drawn_in_frames() {
    let mut tab = SeededCluster::new(0).in_editor();
    tab.send(OutputMsg::KeepNames(true));
    send(&mut tab.model, OutputMsg::KeepNames(false).into());
    assert_eq!(tab.editor().posters, None);

    replay(&mut tab.model);
    let [wide, _] = tab.editor().posters.clone().expect("they have been drawn");
    assert!(wide.contains(">Outage of cluster-1<"), "{wide}");
}

#[test]
fn the_editors_file_and_a_lesson_keep_the_names() {
    let mut tab = SeededCluster::new(0).in_editor();
    let file = given_out(&mut tab.model, OutputMsg::SaveFile);
    let lesson = given_out(&mut tab.model, OutputMsg::SaveHtml(HtmlContent::Lesson));
    assert_names(&[("the file", file), ("the lesson", lesson)]);
}

#[test]
fn the_switch_is_remembered_for_its_story_alone() {
    let mut tab = SeededCluster::new(0).in_editor();
    tab.send(OutputMsg::KeepNames(true));
    let mut tab = tab.reloaded();
    assert!(tab.editor().keeps_names);

    tab.send(EditorMsg::Open(StorySource::File(Ok(SeededCluster::new(1).file))));
    assert!(!tab.editor().keeps_names);
}

#[test]
fn the_run_file_and_the_address_bar_keep_the_names() {
    let mut tab = SeededCluster::new(0).played(&MemoryArea::default());
    tab.send(Msg::Share(ShareMsg::Show));
    let effects = tab.model.update(Msg::Share(ShareMsg::CopyLink)).effects;
    let [_, Effect::SetAddress(address), Effect::CopyToClipboard(link)] = effects.as_slice() else {
        panic!("it stores the run, and then gives the link: {effects:?}");
    };
    assert_no_names(&[("the link", unpack(link))]);
    let file = given_out(&mut tab.model, Msg::Share(ShareMsg::SaveRun));
    assert_names(&[("the address", unpack(address)), ("the run file", file)]);
}

#[test]
fn the_advice_to_save_a_file_in_place_of_a_long_link_warns_of_its_names() {
    let mut cluster = SeededCluster::new(0);
    let mut prng = Prng::new(0);
    for _ in 0..20 {
        let noise: String = (0..150).map(|_| char::from(b'a' + prng.below(26) as u8)).collect();
        cluster.file += &format!(" manual echo {noise}\n");
    }
    let mut tab = cluster.played(&MemoryArea::default());
    tab.send(Msg::Share(ShareMsg::Show));
    assert!(tab.model.state().advises_file_with_names());

    keep_names(&mut tab, true);
    assert!(!tab.model.state().advises_file_with_names());
}

#[test]
fn a_picture_that_is_saved_before_the_preview_is_drawn_has_no_name() {
    let mut tab = SeededCluster::new(0).played(&MemoryArea::default());
    send(&mut tab.model, Msg::Share(ShareMsg::Show));
    assert_eq!(tab.model.choices.share.pictures, None);
    let picture = given_out(&mut tab.model, Msg::Share(ShareMsg::Export(ExportFormat::Png)));
    assert!(picture.contains("tikv-2"), "{picture}");
    assert_no_names(&[("the PNG", picture)]);
}

#[test]
fn the_switch_is_remembered_for_its_run_alone() {
    let mut tab = SeededCluster::new(0).played(&MemoryArea::default());
    tab.send(Msg::Share(ShareMsg::Show));
    keep_names(&mut tab, true);
    let mut tab = tab.reloaded();
    assert!(tab.model.runs.current.keeps_names);
    tab.send(Msg::Branch(BranchMsg::Undo));
    assert!(tab.model.runs.current.keeps_names);

    tab.paste(&SeededCluster::new(1).file);
    assert!(!tab.model.runs.current.keeps_names);
}
