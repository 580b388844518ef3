//! The actions of menus and the palette match the grammar: each line can be read, each verb of
//! the grammar is offered on some thing, and what is said to make no sense is not done.

use std::collections::{BTreeMap, BTreeSet};

use commands::{CompletionNames, Request, complete, parse, syntaxes};
use scenario::{ClusterTarget, ConsoleOutcome, Run, library};
use sim::{Millis, StoreId};
use tests::console::enter;
use tests::named_stores;
use view::control::actions::{Care, MenuAction, actions, entity_name, merged_actions};
use view::{ClusterView, EntityRef, Lang, Projector};

/// Every thing of a cluster, and the cluster itself.
fn things(view: &ClusterView) -> Vec<Option<EntityRef>> {
    let matrix = &view.matrix;
    let mut things = vec![None, Some(EntityRef::Pd)];
    things.extend(matrix.stores.iter().map(|lane| Some(EntityRef::Store(lane.id))));
    things.extend(view.tables.iter().map(|table| Some(EntityRef::Table(table.id))));
    for row in matrix.rows.iter() {
        things.push(Some(EntityRef::Region(row.region)));
        let crossings = matrix.stores.iter().map(|lane| EntityRef::Peer(row.region, lane.id));
        things.extend(crossings.map(Some));
    }
    things
}

/// Looks at an incident under its first release at its beginning, and three more times up to its
/// end.
fn at_moments(id: &str, mut look: impl FnMut(&mut Run, ClusterView)) {
    let scenario = library::load(id).expect("it is in the library");
    let (end, release) = (scenario.end, scenario.releases[0]);
    let mut run = Run::from_releases(scenario, &[release], None).expect("it can be run");
    run.start_all_steps();
    for share in [0, 1, 2, 4] {
        run.advance(Millis(end.0 * share / 4));
        let view = seen(&run);
        look(&mut run, view);
    }
}

fn seen(run: &Run) -> ClusterView {
    Projector::default().project(&run.clusters()[0].cluster)
}

fn all_of(view: &ClusterView) -> Vec<MenuAction> {
    things(view).into_iter().flat_map(|thing| actions(view, thing, Lang::En)).collect()
}

mod slow {
    use super::*;

    #[test]
    fn every_line_can_be_read_and_is_named_in_both_languages() {
        // Most lines are offered in many menus.
        let mut parsed = BTreeMap::new();
        for id in library::incident_ids() {
            at_moments(id, |_, view| {
                for thing in things(&view) {
                    let (en, zh) =
                        (actions(&view, thing, Lang::En), actions(&view, thing, Lang::Zh));
                    assert!(!en.is_empty(), "{id}: nothing can be done to {thing:?}");
                    for (en, zh) in en.iter().zip(&zh) {
                        let line = en.request.to_string();
                        let read = parsed.entry(line.clone()).or_insert_with(|| parse(&line));
                        assert_eq!(read.as_ref(), Ok(&en.request), "{id}: {line}");
                        assert_eq!(en.request, zh.request);
                        assert_ne!(en.label, zh.label, "{line} has one name");
                        assert!(!en.label.contains('{'), "{line}: {}", en.label);
                        let edited = en.edited_part(&line).map(|part| &line[part]);
                        assert_eq!(edited.is_some(), en.label.ends_with('…'), "{line}");
                        assert_ne!(edited, Some(""), "{line}");
                    }
                }
            });
        }
    }

    #[test]
    fn every_verb_of_the_grammar_is_offered_somewhere() {
        let mut lines = BTreeSet::new();
        at_moments("tikv-18440", |_, view| {
            lines.extend(all_of(&view).into_iter().map(|action| action.request.to_string()));
        });
        let is_offered = |syntax: &&commands::Syntax| {
            lines.iter().any(|line| line.trim_start_matches("pd-ctl ").starts_with(syntax.words))
        };
        let pointless = [
            // Refused by every release that is modelled, since placement rules are on.
            "operator add transfer-region",
            // The same as `ssh`, for several hosts.
            "tiup cluster exec",
            // The same as `ALTER TABLE`, for several tables.
            "ALTER DATABASE",
            // One word off what is offered.
            "region topkeys",
            "region topconfver",
            "region topversion",
            "config placement-rules rule-bundle get",
            // The filled button offers it when PD has lost every member.
            "deploy pd",
            // **Lose for good** gives it for the members in a group.
            "lose pd machine",
            // They need a file, or only shorten what is typed next.
            "echo",
            "cat",
            "USE",
            "config placement-rules save",
            "config placement-rules rule-bundle set",
            "config placement-rules rule-bundle save",
            // Guides have them, but they change little or nothing here.
            "config placement-rules enable",
            "config set enable-placement-rules true",
            // PD's menu leaves limits and merge settings to the console.
            "config set high-space-ratio",
            "config set hot-region-schedule-limit",
            "config set leader-schedule-limit",
            "config set low-space-ratio",
            "config set max-merge-region-keys",
            "config set max-merge-region-size",
            "config set max-pending-peer-count",
            "config set max-snapshot-count",
            "config set merge-schedule-limit",
            "config set region-schedule-limit",
            "config set replica-schedule-limit",
            "config set split-merge-interval",
            "store limit",
        ];
        let missing = syntaxes().filter(|syntax| !is_offered(syntax)).map(|syntax| syntax.words);
        // Nor is there a menu for what only TiKV's own tests can do.
        let missing = missing.filter(|words| !words.starts_with("tikv-test "));
        let missing: Vec<&str> = missing.filter(|words| !pointless.contains(words)).collect();
        assert_eq!(missing, [""; 0], "these are on no menu");
    }

    #[test]
    fn what_is_said_to_make_no_sense_is_refused_or_changes_nothing_to_be_seen() {
        let mut tried = 0;
        at_moments("tikv-18440", |run, view| {
            let disabled =
                all_of(&view).into_iter().filter(|action| action.disabled_reason.is_some());
            for action in disabled {
                if !matches!(action.request, Request::Command(_)) {
                    continue;
                }
                let issued = run
                    .issue(action.request.clone(), ClusterTarget::All)
                    .expect("a command is carried out at once");
                tried += 1;
                if run.issued()[issued].outcomes[0] == Some(ConsoleOutcome::Done) {
                    let looks = seen(run);
                    // A lane's mark says that a fault is in force, whatever that comes to.
                    let same = looks.matrix.rows == view.matrix.rows && looks.tables == view.tables;
                    assert!(
                        same,
                        "{}: {:?}, but it was done",
                        action.request, action.disabled_reason
                    );
                }
            }
        });
        assert!(tried > 100, "only {tried} actions were refused");
    }

    #[test]
    fn what_cannot_be_brought_back_is_marked() {
        let mut offered = BTreeSet::new();
        let mut grave = BTreeSet::new();
        let mut mark = |_: &mut Run, view: ClusterView| {
            for action in all_of(&view) {
                offered.insert(action.request.to_string());
                if action.care == Care::Dangerous {
                    grave.insert(action.request.to_string());
                }
            }
        };
        at_moments("tikv-18440", &mut mark);
        // Before and after a recovery that names its stores.
        let scenario = named_stores::tikv_18440();
        let release = scenario.releases[0];
        let mut run = Run::from_releases(scenario, &[release], None).expect("it can be run");
        run.start_all_steps();
        for at in [50_000, 60_000] {
            run.advance(Millis(at));
            let view = seen(&run);
            mark(&mut run, view);
        }
        for start in [
            "pd-ctl unsafe remove-failed-stores --auto-detect",
            "pd-ctl unsafe remove-failed-stores 1,2,9,502",
            "pd-ctl store remove-tombstone",
            "lose disk of",
            "pd-recover",
        ] {
            assert!(grave.iter().any(|line| line.starts_with(start)), "{start} is not marked");
        }
        for start in ["stop store", "start store", "pd-ctl config show", "pd-ctl operator add"] {
            assert!(offered.iter().any(|line| line.starts_with(start)), "{start} is not offered");
            assert!(!grave.iter().any(|line| line.starts_with(start)), "{start} is marked");
        }
        assert!(!grave.iter().any(|line| matches!(parse(line), Ok(Request::Query(_)))));
    }

    #[test]
    fn an_action_that_one_cluster_accepts_is_offered_for_both() {
        let scenario = library::load("tikv-18440").expect("it is in the library");
        let release = scenario.releases[0];
        let mut run = Run::from_releases(scenario, &[release], None).expect("it can be run");
        let before = seen(&run);
        enter(&mut run, "stop store 5");
        let after = seen(&run);
        let store = Some(EntityRef::Store(StoreId(5)));
        let idle = |views: &[&ClusterView], line: &str| {
            let found = merged_actions(views, store, Lang::En);
            let found = found.into_iter().find(|action| action.request.to_string() == line);
            found.expect("it is offered").disabled_reason
        };
        assert_eq!(idle(&[&before], "start store 5"), Some("The process is running"));
        assert_eq!(idle(&[&before, &after], "start store 5"), None);
        assert_eq!(idle(&[&after, &before], "stop store 5"), None);
        assert_eq!(entity_name(&before, store, Lang::En), "TiKV 5");
    }

    #[test]
    fn no_menu_names_an_action_twice_though_the_clusters_differ() {
        let scenario = library::load("tikv-18440").expect("it is in the library");
        let (end, releases) = (scenario.end, scenario.releases);
        let mut run = Run::from_releases(scenario, &releases, None).expect("it can be run");
        run.start_all_steps();
        run.advance(end);
        let views: Vec<ClusterView> = run
            .clusters()
            .iter()
            .map(|member| Projector::default().project(&member.cluster))
            .collect();
        assert_ne!(views[0].matrix.rows, views[1].matrix.rows);
        let views: Vec<&ClusterView> = views.iter().collect();
        for thing in things(views[0]) {
            let actions = merged_actions(&views, thing, Lang::En);
            let names: BTreeSet<_> = actions.iter().map(|a| (a.group, &a.label)).collect();
            assert_eq!(names.len(), actions.len(), "{thing:?}: {actions:#?}");
        }
    }

    #[test]
    fn completion_follows_every_line_that_is_offered_to_its_end() {
        let names = CompletionNames { stores: vec![StoreId(5)], ..CompletionNames::default() };
        let mut lines = BTreeSet::new();
        at_moments("tikv-18440", |_, view| {
            lines.extend(all_of(&view).into_iter().map(|action| action.request.to_string()));
        });
        let (mut lost, mut tried) = (Vec::new(), BTreeSet::new());
        for line in &lines {
            let bare = line.trim_end_matches(';');
            for (at, _) in bare.match_indices(' ') {
                let begun = &bare[..=at];
                if tried.insert(begun) && complete(begun, &names).next.is_empty() {
                    lost.push(format!("nothing is known to follow `{begun}` of `{line}`"));
                }
            }
            if complete(line, &names).syntax.is_none() {
                lost.push(format!("no command is known to be `{line}`"));
            }
        }
        assert_eq!(lost, [""; 0]);
    }
}
