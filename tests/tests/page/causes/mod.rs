//! The narrator and *Why?* name a cause only if the run shows it. These plays begin at the ends of
//! incidents, where an older fault is present, so the last action is seldom the whole explanation.

mod news;
mod oracle;
mod releases;
mod stuck_replicas;

use scenario::{ClusterTarget, Request, Run, library};
use sim::ids::SECOND;
use sim::{Cluster, EventKind, RegionId};
use tests::screen::Screen;
use view::narrator::{Mechanism, Narration};
use view::scene::Scene;
use view::why::{CausePath, CauseRole, Question};
use view::words::narration::TableNames;
use view::{ClusterView, Lang};

/// One release of a scenario, in which a visitor acts after the last step.
struct Play {
    screen: Screen,
}

/// A page that has played all steps of a scenario in the releases with these indices.
fn screen_at_end_of(id: &str, release_indices: &[usize]) -> Screen {
    let scenario = library::load(id).expect("it is in the library");
    let releases: Vec<_> = release_indices.iter().map(|index| scenario.releases[*index]).collect();
    let mut run = Run::from_releases(scenario, &releases, None).expect("it can be run");
    while run.start_next_step().is_some() {
        run.finish_script();
    }
    Screen::showing(&run)
}

/// The scene of the story's last step.
fn last_scene(screen: &Screen) -> Scene {
    let scenario = screen.run().scenario();
    let step = scenario.steps.iter().rfind(|step| !step.optional).expect("it has steps");
    figure::story::staging::scene_for_step(scenario, step).expect("the last step has a look")
}

/// The index of the last action's first event in the first cluster.
fn action_start(screen: &Screen) -> Option<usize> {
    let first_event = screen.model.runs.last_action()?.first_events.first().copied()??;
    Some(first_event.0 as usize)
}

impl Play {
    fn at_end_of(id: &str, release_index: usize) -> Play {
        Play { screen: screen_at_end_of(id, &[release_index]) }
    }

    fn cluster(&self) -> &Cluster {
        self.screen.cluster(0)
    }

    fn view(&self) -> &ClusterView {
        self.screen.view(0)
    }

    /// Types lines that are separated by semicolons, and lets `seconds` pass.
    fn enter(&mut self, lines: &str, seconds: u64) {
        self.screen.enter(lines);
        self.wait(seconds * SECOND);
    }

    fn wait(&mut self, ms: u64) {
        self.screen.wait(ms);
    }

    fn action_start(&self) -> Option<usize> {
        action_start(&self.screen)
    }

    fn narrate(&self, open_region: Option<RegionId>) -> Narration {
        self.screen.narrate(&[0], open_region)
    }

    /// The narration in the story's last scene, which also tells the incident's symptom.
    fn narrate_with_symptom(&self) -> Narration {
        self.screen.narrate_in(&[0], last_scene(&self.screen))
    }

    fn chain(&self, question: Question) -> CausePath {
        let cluster = self.cluster();
        let event = question.answer(cluster.events()).expect("an event answers it");
        let names = TableNames::from_cluster(cluster);
        CausePath::new(cluster.events(), event, &cluster.behaviors(), &names, Lang::En)
    }
}

/// The playground after a recovery that has left a dead learner of Region 60 on TiFlash 503.
fn after_the_bug() -> Play {
    let mut play = Play::at_end_of(library::PLAYGROUND, 0);
    play.enter("stop store 1,2,502", 30);
    play.enter("pd-ctl unsafe remove-failed-stores 1,2,502", 180);
    play
}

const STOCK: Option<RegionId> = Some(RegionId(60));

#[test]
fn a_restart_that_clears_a_blacklist_is_told_as_that() {
    let region = Some(RegionId(130));
    let mut play = Play::at_end_of("tikv-19980", 0);
    assert_eq!(play.narrate(region).mechanism, Some(Mechanism::Blacklist));
    play.enter("stop store 4", 5);

    play.enter("start store 4", 0);

    for _ in 0..60 {
        play.wait(SECOND);
        for shown in [region, None] {
            let Narration { sentence, mechanism, .. } = play.narrate(shown);
            assert_eq!(mechanism, Some(Mechanism::Blacklist), "{sentence}");
            assert!(sentence.contains("blacklist"), "{sentence}");
        }
    }
    let outcome = play.narrate(region);
    assert_eq!(outcome.headline, "The restart cleared the blacklist of TiKV 4.");
    assert!(outcome.sentence.starts_with("TiKV 4 had blacklisted TiKV 5 and 6."), "{outcome:?}");
    let chain = play.chain(outcome.question.expect("there is a Why?"));
    assert!(chain.causes.len() > 2, "{chain:?}");
}

#[test]
fn a_store_catches_up_only_if_it_has_missed_writes() {
    // No client writes in tikv-19980. In the playground, clients write to Region 60.
    for (id, release, store, shown, headline, mechanism) in [
        ("tikv-19980", 1, 4, None, "TiKV 4 is back: 3 of 3 voters are up.", Mechanism::Majority),
        (
            library::PLAYGROUND,
            0,
            2,
            STOCK,
            "TiKV 2 has caught up: 3 of 3 voters are up.",
            Mechanism::CatchUp,
        ),
    ] {
        let mut play = Play::at_end_of(id, release);
        play.enter(&format!("stop store {store}"), 40);

        play.enter(&format!("start store {store}"), 20);

        let narration = play.narrate(shown);
        assert_eq!((narration.headline.as_str(), narration.mechanism), (headline, Some(mechanism)));
    }
}

#[test]
fn a_new_store_that_does_not_end_an_outage_is_told_with_the_reason() {
    for (faults, reason) in [
        ("fill disk of 2 to 100%; stop store 5", "the disk of TiKV 2 is full"),
        ("stop store 2,5", "TiKV 2 and 5 are stopped"),
    ] {
        let mut play = Play::at_end_of(library::PLAYGROUND, 0);
        play.enter(faults, 60);

        play.enter("add store 6 tikv zone dc2 address 10.0.2.6:20160", 30);

        let narration = play.narrate(STOCK);
        assert_eq!(narration.headline, "TiKV 6 joined. Writes still fail.");
        assert!(narration.sentence.contains(reason), "{narration:?}");
        assert_eq!(narration.mechanism, Some(Mechanism::MemberChange));
    }
}

#[test]
fn a_reset_of_the_tiflash_replicas_is_told_with_its_missing_wait() {
    let set = |count: u64| format!("ALTER TABLE shop.stock SET TIFLASH REPLICA {count}");
    for (lines, lacks_wait) in [(format!("{}; {}", set(0), set(1)), true), (set(1), false)] {
        let mut play = after_the_bug();

        play.enter(&lines, 30);

        let narration = play.narrate(STOCK);
        assert_eq!(narration.mechanism, Some(Mechanism::DeadLearner));
        assert_eq!(
            narration.sentence.starts_with("The replica count went to 0 and back to 1"),
            lacks_wait,
            "{narration:?}"
        );
    }
}

#[test]
fn a_stranded_leader_that_has_not_stepped_down_is_explained_by_its_hibernation() {
    let mut play = Play::at_end_of(library::PLAYGROUND, 0);

    play.enter("cut 1 2,5,502,503,pd", 40);

    // Clients write to Region 60, so its leader was awake.
    for (shown, is_explained) in [(None, true), (STOCK, false)] {
        let sentence = play.narrate(shown).sentence;
        assert_eq!(
            sentence.contains("Idle Regions send no heartbeats"),
            is_explained,
            "{sentence}"
        );
    }
}

#[test]
fn no_recovery_is_said_to_go_on_while_pd_is_stopped() {
    let mut play = Play::at_end_of("pd-6107", 0);
    assert!(play.view().is_recovering());

    play.enter("stop pd", 1);

    let narration = play.narrate(None);
    assert!(!narration.headline.contains("goes on"), "{narration:?}");
    assert!(narration.headline.contains("PD stopped"), "{narration:?}");
}

#[test]
fn a_chain_has_the_bug_as_its_one_root_cause_and_the_command_as_its_trigger() {
    let play = after_the_bug();
    let roles = |question| -> Vec<CauseRole> {
        play.chain(question).causes.iter().map(|cause| cause.role).collect()
    };

    assert_eq!(
        roles(Question::Member(RegionId(60), sim::StoreId(503))),
        [CauseRole::RootCause, CauseRole::Link, CauseRole::Link, CauseRole::Trigger]
    );
    assert_eq!(roles(Question::Process(sim::StoreId(2))), [CauseRole::Link, CauseRole::Trigger]);
}

#[test]
fn a_story_does_not_explain_a_step_with_a_block_that_has_passed() {
    let file = "scenario fewer\nreleases 8.5.8\nstore 1,2,3 tikv\nstore 4,5 tiflash\n\
                table shop.orders regions 12 tiflash 2\n\
                step\nlook all on 4,5\nALTER TABLE shop.orders SET TIFLASH REPLICA 1;\n\
                step\nlook all on 5\ntiup cluster scale-in prod -N tiflash-5:9000\nwait 5s\n";
    let scenario = scenario::Scenario::parse("", file).expect("it is valid");

    let story = figure::Story::from_scenario(&scenario);

    let chain = &story.steps[1].panels[0].cause_chain;
    assert!(chain.iter().all(|cause| !cause.en.contains("cannot repair")), "{chain:?}");
}

mod random {
    use std::collections::BTreeMap;

    use sim::prng::Prng;
    use view::EntityRef;
    use view::guide::{AllowedActions, top_actions};

    use super::*;

    const ACTIONS: usize = 5;
    /// The waits between the looks at one action, which meet its first stage, an election, and its
    /// outcome.
    pub(super) const WAITS_MS: [u64; 5] = [100, 1_500, 3 * SECOND, 15 * SECOND, 25 * SECOND];

    /// The requests of an action from a random menu. Half of the time that is the menu of a stopped
    /// store, if there is one, so that the plays also repair.
    pub(super) fn random_action(view: &ClusterView, random: &mut Prng) -> Vec<Request> {
        let mut stores: Vec<_> = view.matrix.stores.iter().collect();
        if random.once_in(2) && stores.iter().any(|store| store.can_start_with_data()) {
            stores.retain(|store| store.can_start_with_data());
        }
        let store = EntityRef::Store(random.one_of(&stores).id);
        let mut menus = super::super::playground::offers(view, AllowedActions::ALL);
        if !random.once_in(3) {
            menus = vec![top_actions(view, Some(store), AllowedActions::ALL, Lang::En)];
        }
        let mut actions = menus.concat();
        actions.retain(|action| action.disabled_reason.is_none());
        if actions.is_empty() { Vec::new() } else { random.one_of(&actions).requests }
    }

    /// `None` if neither PD nor a running store knows a Region any more.
    pub(super) fn random_region(view: &ClusterView, random: &mut Prng) -> Option<RegionId> {
        let rows = &view.matrix.rows;
        (!rows.is_empty()).then(|| random.one_of(rows).region)
    }

    /// Holds a narration's chain of causes against the events.
    fn check_chain(play: &Play, narration: &Narration) -> Result<(), String> {
        let events = play.cluster().events();
        let Some(question) = narration.question else { return Ok(()) };
        let causes = play.chain(question).causes;
        if causes.iter().filter(|cause| cause.role == CauseRole::RootCause).count() > 1 {
            return Err("there are several root causes".to_owned());
        }
        for cause in causes {
            let is_command = matches!(events[cause.event.0 as usize].kind, EventKind::Commanded(_));
            if is_command != (cause.role == CauseRole::Trigger) {
                return Err(format!("“{}” is a {:?}", cause.text, cause.role));
            }
        }
        Ok(())
    }

    /// Plays one seed, and collects the mechanisms that the narrator names. Returns the first case
    /// of each objection.
    fn play(seed: u64, named: &mut Vec<Mechanism>) -> BTreeMap<String, String> {
        let random = &mut Prng::new(seed);
        let id = seeds::choose(seed, library::incident_ids());
        // The first release has the bug, and so most often an older fault.
        let release_index = usize::from(random.once_in(4));
        let mut play = Play::at_end_of(id, release_index);
        let mut lines = vec![format!("{id} in release {release_index}")];
        let mut cases = BTreeMap::new();

        for _ in 0..ACTIONS {
            let requests = random_action(play.view(), random);
            lines.extend(requests.iter().map(ToString::to_string));
            play.screen.issue(requests, ClusterTarget::All);
            for wait_ms in WAITS_MS {
                play.wait(wait_ms);
                let region = random_region(play.view(), random);
                // The page zooms out if neither PD nor a running store knows the story's Region.
                let of_story = last_scene(&play.screen)
                    .region()
                    .filter(|id| play.view().matrix.row(*id).is_some());
                for (shown, narration) in [
                    (None, play.narrate(None)),
                    (region, play.narrate(region)),
                    (of_story, play.narrate_with_symptom()),
                ] {
                    named.extend(narration.mechanism);
                    let mut objections = oracle::objections(&play, &narration, shown);
                    objections.extend(check_chain(&play, &narration).err());
                    for objection in objections {
                        let Narration { headline, sentence, .. } = &narration;
                        let lines = lines.join("; ");
                        let case = format!("“{headline} {sentence}” of {shown:?} after {lines}");
                        cases.entry(objection).or_insert(case);
                    }
                }
            }
        }
        cases
    }

    #[test]
    fn each_mechanism_and_change_that_is_told_after_an_incident_shows_in_the_events() {
        const SEEDS: u64 = 48;
        let seeds = seeds::sample(16, SEEDS);
        let mut named = Vec::new();
        let mut failures = Vec::new();
        for seed in seeds.clone() {
            for (objection, case) in play(seed, &mut named) {
                failures.push(format!("seed {seed}: {objection} in {case}"));
            }
        }
        assert!(failures.is_empty(), "{}", failures.join("\n"));

        if seeds::include_all(&seeds, SEEDS) {
            use Mechanism::{Blacklist, DeadLearner, DiskSpace, Election, ScaleIn};
            for mechanism in [Blacklist, DeadLearner, DiskSpace, Election, ScaleIn] {
                assert!(named.contains(&mechanism), "no play has met {mechanism:?}");
            }
        }
    }
}
