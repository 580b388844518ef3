//! A cluster with the line `names hosts` shows no IDs on its cards. So no text beside them may call
//! a store by its ID, nor a member of PD, the release or the cluster by a second name.

use figure::drawing::Drawing;
use sim::{EventKind, Release, StoreId};
use tests::screen::Screen;
use tests::script::cluster_of;
use view::judgement::Verdict;
use view::picture::{PanelInput, PictureFocus, RaftDetail, Size, compose};
use view::scene::{Layer, Scene, ZoomLevel, worst_region};
use view::words::narration::{TableNames, describe};
use view::{EntityRef, Lang};

/// No other number in these runs begins with 770. The hosts are called `a` to `d` for short.
const CLUSTER: &str = "\
names hosts
store 7701 tikv zone a address kv-a.pay.example:20160
store 7702 tikv zone b address kv-b.pay.example:20160
store 7703 tikv zone c address kv-c.pay.example:20160
store 7704 tikv zone c address kv-d.pay.example:20160
table 100 shop.orders regions 2";

/// The words of the narrator, the verdict, the pictures, the menus and the events.
fn texts(screen: &mut Screen, lang: Lang) -> Vec<String> {
    let mut texts = vec![screen.words(), screen.ask_why()];
    if let Some(summary) =
        screen.model.shown.panel().why.as_ref().and_then(|why| why.summary.clone())
    {
        texts.extend([summary.state, summary.root_cause]);
    }

    let (cluster, view) = (screen.cluster(0), screen.view(0));
    texts.push(Verdict::from_view(view).text(lang));
    let region = worst_region(&[view]).unwrap_or(view.matrix.rows[0].region);
    for zoom in [ZoomLevel::Cluster, ZoomLevel::Region(region)] {
        let mut scene = Scene::for_free_play(&[view], zoom);
        scene.layers = scene.layers.with(Layer::Caches, true);
        let detail = &RaftDetail::from_cluster(cluster, view, &scene);
        let input = PanelInput { cluster: 0, view, detail, heading: None };
        let picture = compose(&[input], &scene, &PictureFocus::default(), Size::new(1_345, 579));
        let drawing = Drawing::from_picture(&picture, lang);
        texts.extend(drawing.texts().map(str::to_owned));
        texts.push(drawing.summary);
    }

    let replica = EntityRef::Peer(region, StoreId(7703));
    let menu = view::control::actions::actions(view, Some(replica), lang);
    texts.extend(menu.into_iter().map(|action| action.label));

    let names = TableNames::from_view(view);
    for event in cluster.events() {
        // The steps of an operator are quoted in PD's words.
        if !matches!(event.kind, EventKind::OperatorCreated { .. }) {
            texts.push(describe(event, &names, lang).text);
        }
    }
    texts
}

#[test]
fn no_text_calls_a_store_by_its_id() {
    let mut with_ids = Vec::new();
    for lines in [
        "stop store 7701,7702; wait 30s",
        "fill disk of 7703; wait 30s",
        "cut 7701 7702; wait 30s",
        "delay 7701 7702 60s; wait 30s",
        "stop store 7703,7704; wait 30s; pause store 7702; \
         pd-ctl unsafe remove-failed-stores 7703,7704; wait 1m",
        "pd-ctl config set halt-scheduling true; pd-ctl store delete 7704; wait 30s",
        "stop store 7701; wait 30s; pd-recover --from-old-member; stop pd; start pd; \
         wait 10s; restart store 7702,7703,7704; wait 1m",
    ] {
        let mut screen = Screen::opening(cluster_of("hosts", CLUSTER), &[Release::V8_5_2]);
        screen.enter(&format!("load all 1/s; wait 15s; {lines}"));
        for lang in Lang::ALL {
            with_ids
                .extend(texts(&mut screen, lang).into_iter().filter(|text| text.contains("770")));
        }
    }

    // A command of a tool is quoted as it is typed.
    with_ids.retain(|text| !text.contains("pd-ctl"));
    assert_eq!(with_ids, [""; 0]);
}

#[test]
fn a_member_of_pd_is_told_from_the_store_on_its_host() {
    let lines = format!("{CLUSTER}\npd 1 address kv-a.pay.example:2379");
    let mut screen = Screen::opening(cluster_of("hosts", &lines), &[Release::V8_5_2]);
    screen.enter("wait 15s; stop pd 1");
    screen.wait(20_000);
    let words = screen.words();
    assert!(words.contains("PD member a is stopped"), "{words}");
}

#[test]
fn a_new_member_of_pd_has_the_name_and_the_zone_of_its_host() {
    let mut screen = Screen::opening(cluster_of("hosts", CLUSTER), &[Release::V8_5_2]);
    let members = |screen: &Screen| -> Vec<String> {
        let members = screen.view(0).pd.members.iter();
        members.map(|member| format!("{} in {}", member.name, member.zone)).collect()
    };
    screen.enter("wait 15s");
    let initial = members(&screen);

    let file = "pd_servers: [{host: kv-b.pay.example}]";
    screen.enter(&format!("tiup cluster scale-out regionscope <(echo '{file}'); wait 1m"));
    assert_eq!(members(&screen)[3..], ["b in b"]);
    screen.enter("tiup cluster scale-in regionscope -N kv-b.pay.example:2379; wait 1m");
    assert_eq!(members(&screen), initial);
}

#[test]
fn an_upgrade_keeps_the_typed_release() {
    let mut screen = Screen::opening(cluster_of("hosts", CLUSTER), &[Release::V7_5_2]);
    screen.enter("wait 15s; tiup cluster upgrade regionscope v7.5.6; wait 1m");
    assert_eq!(screen.model.state().cluster_names(), ["7.5.6"]);
    assert_eq!(screen.cluster(0).reported_version(), "7.5.6");
}

mod random {
    use std::fmt::Write;

    use course::author::{DraftField, StoryDraft};
    use diagnosis::survival::TopologyCheck;
    use page_model::choices::console::ConsoleMsg;
    use page_model::messages::Msg;
    use scenario::{Request, SavedRun, Scenario};
    use sim::prng::Prng;
    use tiup_topology::Topology;
    use view::inspect::{InspectorFocus, Tab, inspect};

    use super::*;

    const ZONES: [&str; 3] = ["a", "b", "c"];

    /// No other number in these runs is among the IDs of their stores.
    const FIRST_STORE: u64 = 7701;

    /// A `meta.yaml` of 7.5.6. Each zone has two or three stores, of which two may share a machine,
    /// and a member of PD, which may have a name of its own.
    fn topology(prng: &mut Prng) -> Scenario {
        let (mut pd, mut tikv) = (String::new(), String::new());
        for zone in ZONES {
            let name =
                if prng.once_in(2) { format!("name: oracle-{zone}, ") } else { String::new() };
            let labels = format!("{{ zone: {zone} }}");
            let _ = writeln!(
                pd,
                "  - {{ host: pay-meta-{zone}.example, {name}config: {{ labels: {labels} }} }}"
            );
            let nodes = [(1, 20_160), (2, 20_160), (2, 20_161)];
            for (number, port) in &nodes[..prng.one_of(&[2, 3])] {
                let _ = writeln!(tikv, "  - host: pay-kv-{zone}{number}.example\n    port: {port}");
                let _ = writeln!(tikv, "    config: {{ server.labels: {labels} }}");
            }
        }
        let file = format!(
            "server_configs: {{ pd: {{ replication.location-labels: [zone] }} }}\n\
             pd_servers:\n{pd}tikv_servers:\n{tikv}"
        );

        let mut topology = Topology::parse(&file).expect("the topology is valid");
        topology.version = Some("7.5.6".to_owned());
        for (id, store) in (FIRST_STORE..).zip(&mut topology.stores) {
            store.id = StoreId(id);
        }
        let file = real_cluster::topology_scenario(&TopologyCheck::from_file(topology), None);
        Scenario::parse("topology", &file).expect("its scenario is valid")
    }

    /// What an operator types, in groups after each of which the screen is read.
    fn typed_lines(prng: &mut Prng, screen: &Screen) -> Vec<String> {
        let zones = prng.some_of(&ZONES, 3);
        let [first, second, third] = [zones[0], zones[1], zones[2]];
        let member = |zone: &str| {
            let mut members = screen.view(0).pd.members.iter();
            members.find(|member| &*member.zone == zone).expect("each zone has one").name.clone()
        };
        let (stopped, deleted) = (member(second), member(third));
        let address = format!("pay-meta-{first}.example:2379");
        vec![
            format!("tiup cluster restart pay-prod -N {address}"),
            format!("tiup cluster audit\ntiup cluster stop pay-prod -N {address}"),
            "tiup cluster display pay-prod\npd-ctl health\npd-ctl member\npd-ctl store".to_owned(),
            format!("stop kv-{first}1\nstop store kv-{first}1"),
            format!("stop zone {first}\nstop pd {stopped}\nstop pd {stopped}"),
            format!("alerts\nstart zone {first}\nstart {stopped}"),
            format!("cut kv-{first}1 kv-{second}1,pd\nfill disk of kv-{third}1\nfaults"),
            format!("pd-ctl member delete name {deleted}"),
        ]
    }

    fn has_second_name(text: &str) -> bool {
        let text = text.to_lowercase();
        let numbered = |word: &str| (1..=3).any(|number| text.contains(&format!("{word}{number}")));
        numbered("pd-")
            || numbered("pd member ")
            || numbered("pd 成员 ")
            || text.contains("7.5.5")
            || text.contains("regionscope")
    }

    fn has_store_id(text: &str) -> bool {
        let mut numbers =
            text.split(|c: char| !c.is_ascii_digit()).filter_map(|word| word.parse::<u64>().ok());
        numbers.any(|number| (FIRST_STORE..FIRST_STORE + 9).contains(&number))
    }

    fn commands_of(requests: impl Iterator<Item = Request>) -> Vec<Request> {
        requests.filter(|request| matches!(request, Request::Command(_))).collect()
    }

    #[test]
    fn a_topology_has_no_second_names() {
        for seed in seeds::sample(2, 12) {
            let mut prng = Prng::new(seed);
            let scenario = topology(&mut prng);
            let release = scenario.releases[0];
            let mut screen = Screen::opening(scenario, &[release]);

            // The real tools and the inspectors show a store's ID, because pd-ctl needs it.
            let (mut own_words, mut with_ids) = (Vec::new(), Vec::new());
            for lines in typed_lines(&mut prng, &screen) {
                screen.send(Msg::Console(ConsoleMsg::Paste(lines)));
                screen.wait(12_000);
                for lang in Lang::ALL {
                    own_words.extend(texts(&mut screen, lang));
                }
                let focus = InspectorFocus::default();
                let blocks = inspect(Tab::Pd, screen.cluster(0), screen.view(0), focus, Lang::En);
                with_ids.push(format!("{blocks:?}"));
            }
            for entry in screen.model.choices.console.entries.iter() {
                assert_eq!(entry.error_column, None, "seed {seed}: {}: {}", entry.line, entry.text);
                let list =
                    if scenario::is_real(&entry.line) { &mut with_ids } else { &mut own_words };
                list.push(format!("{}\n{}", entry.line, entry.text));
            }
            assert_eq!(screen.model.state().cluster_names(), ["7.5.6"]);

            let run = screen.run();
            let (draft, _) = StoryDraft::from_run(run, "story", Lang::En);
            let steps = 0..draft.steps().len();
            own_words.extend(steps.map(|step| draft.field(DraftField::Commands(step))));

            let mut faults: Vec<&String> =
                own_words.iter().filter(|text| has_store_id(text)).collect();
            faults.extend(own_words.iter().chain(&with_ids).filter(|text| has_second_name(text)));
            faults.dedup();
            assert!(faults.is_empty(), "seed {seed}: {faults:#?}");

            // The story's names stand for the commands of the run, and both keep the names.
            let story = Scenario::parse("story", &draft.to_text()).expect("the draft is valid");
            let lines = story.steps.iter().flat_map(|step| &step.lines);
            let done = Some(scenario::ConsoleOutcome::Done);
            let issued = run.issued().iter().filter(|issued| issued.outcomes[0] == done);
            assert_eq!(
                commands_of(lines.map(|line| line.request.clone())),
                commands_of(issued.map(|issued| issued.request.clone())),
                "seed {seed}"
            );
            let saved = SavedRun {
                scenario: run.scenario().clone(),
                record: run.record().clone(),
                viewed_at: None,
            };
            let opened = SavedRun::from_link(&saved.to_link()).expect("the link opens");
            assert_eq!(opened.record.inputs, saved.record.inputs);
            for kept in [story, opened.scenario] {
                assert_eq!(kept.cluster_name.as_deref(), Some("pay-prod"));
                assert_eq!(kept.release_name(release), "7.5.6");
                assert_eq!(kept.setup.pd_places, saved.scenario.setup.pd_places);
            }
        }
    }
}
