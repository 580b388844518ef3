//! Free play: its actions lead to the bug, and its suggestions to the cures. After any offered
//! actions, the picture, the verdict and the narrator agree with the simulation.

use figure::drawing::{Color, Drawing};
use scenario::{Request, Scenario, library, parse};
use sim::disk::DiskUsage;
use sim::event::BlockedReason;
use sim::fault::{Fault, Node};
use sim::health::{HealthIssue, HealthScope};
use sim::ids::{MINUTE, SECOND};
use sim::prng::Prng;
use sim::raftstore::ProgressState;
use sim::region::{Peer, PeerRole};
use sim::store::StoreStatus;
use sim::{Cluster, Command, DeadReason, EventId, EventKind, RegionId, StoreId};
use tests::screen::Screen;
use view::guide::{
    ActionBar, ActionKind, AllowedActions, BarButton, Experiment, QuickAction, Suggestion,
    continues_action, top_actions,
};
use view::judgement::{Explanation, Health, RegionHealth, Repair, ReplicaState, Subject, Verdict};
use view::narrator::Narration;
use view::picture::{
    Column, FaultBadge, Panel, PanelInput, PdActivity, Picture, PictureFocus, RaftDetail, Size,
    compose, recompose,
};
use view::scene::{Layer, Scene, ZoomLevel, worst_region};
use view::state::cluster_view::{SpaceState, StatusInPd};
use view::why::{Question, WhyGraph};
use view::{ClusterView, EntityRef, Lang};

const RAFT_HEARTBEAT_MS: u64 = 2 * SECOND;

/// Free play in all releases of a scenario.
struct Visit {
    screen: Screen,
}

impl Visit {
    fn of(id: &str) -> Visit {
        Visit::opening(library::load(id).expect("it is in the library"))
    }

    fn opening(scenario: Scenario) -> Visit {
        let releases = scenario.releases;
        Visit { screen: Screen::opening(scenario, &releases) }
    }

    fn views(&self) -> &[ClusterView] {
        self.screen.views()
    }

    fn wait(&mut self, ms: u64) {
        self.screen.wait(ms);
    }

    /// After a split or a transfer, the view shows a leader just before it has won. Checks that it
    /// does win. That takes a second, after the heartbeat from which a voter may learn of a split.
    fn wait_for_incoming_leaders(&mut self) {
        for at in 0..self.views().len() {
            let rows = self.views()[at].matrix.rows.clone();
            for row in rows.iter().filter(|row| row.leader.is_some()) {
                let deadline = self.screen.run().now().after(RAFT_HEARTBEAT_MS + SECOND);
                while self.cluster(at).leader_of(row.region).is_none() {
                    assert!(self.screen.run().now() < deadline, "{}: {}", row.region, self.lines());
                    self.wait(5);
                }
            }
        }
    }

    fn cluster(&self, at: usize) -> &Cluster {
        self.screen.cluster(at)
    }

    fn enter(&mut self, line: &str) {
        self.screen.enter(line);
    }

    /// Returns whether every command was accepted.
    fn choose(&mut self, choice: &QuickAction) -> bool {
        for request in &choice.requests {
            assert_eq!(parse(&request.to_string()).as_ref(), Ok(request), "links hold the text");
        }
        assert!(choice.requests.is_sorted_by(continues_action), "{}: not one undo", choice.label);

        self.screen.choose(choice).is_empty()
    }

    /// Waits until the filled button offers a repair or an experiment. `None` when nothing is left.
    fn suggestion(&mut self) -> Option<QuickAction> {
        // The button waits for a recovery, and then up to five minutes for hibernated leaders.
        for _ in 0..420 {
            match self.screen.suggestion() {
                Some(Suggestion::Do(choice)) => return Some(choice),
                Some(Suggestion::Watch) => self.wait(SECOND),
                Some(Suggestion::StartOver | Suggestion::NoRepair) | None => return None,
            }
        }
        panic!("nothing is suggested: {:?}\n{}", self.verdicts(), self.lines());
    }

    /// Follows the suggestion, but takes the way to the bug. The only experiment is the last one,
    /// the loss of a majority, and where unsafe recovery can work, it gives up the stopped stores.
    fn follow(&mut self) -> Option<String> {
        let mut choice = self.suggestion()?;
        let view = &self.views()[0];
        let mut experiments = Experiment::all(view, None, &[], AllowedActions::ALL, Lang::En);
        if self.views().iter().all(|view| view.findings.health == Health::Healthy) {
            if view.matrix.stores.iter().any(|store| store.is_gone()) {
                return None;
            }
            choice = experiments.pop()?.action;
        } else if Explanation::all_repairs(view, &[], Subject::Cluster).contains(&Repair::Recover) {
            let recovery = BarButton::Recovery.actions(view, None, AllowedActions::ALL, Lang::En);
            choice = recovery.expect("stores are stopped").remove(0);
        }
        assert!(self.choose(&choice), "refused: {}\n{}", choice.label, self.lines());
        Some(choice.label)
    }

    /// Sets the TiFlash replicas anew, as the operator in tikv#18440 did. Returns the menu's label.
    fn reset_tiflash(&mut self) -> String {
        let menu =
            BarButton::Tiflash.actions(&self.views()[0], None, AllowedActions::ALL, Lang::En);
        let reset = menu.expect("a TiFlash store runs").remove(0);
        assert!(self.choose(&reset), "refused: {}", self.lines());
        reset.label
    }

    fn verdicts(&self) -> Vec<String> {
        let verdicts = self.views().iter().map(Verdict::from_view);
        verdicts.map(|it| format!("{}: {}", it.health.name(), it.finding_text(Lang::En))).collect()
    }

    /// The narrator's words on one cluster.
    fn narrate(&self, at: usize, open_region: Option<RegionId>) -> Narration {
        let events = self.cluster(at).events();
        let narration = self.screen.narrate(&[at], open_region);
        let is_answered = narration.question.is_none_or(|why| why.answer(events).is_some());
        assert!(is_answered, "no answer to {:?} after {}", narration.question, self.lines());
        narration
    }

    /// The sentence on a whole cluster.
    fn sentence(&self, at: usize) -> String {
        self.narrate(at, None).sentence
    }

    /// The headline of the last action's episode in the whole cluster.
    fn headline(&self) -> String {
        self.narrate(0, None).headline
    }

    /// The picture of some clusters.
    fn picture(&self, drawn: &[usize], scene: &Scene, size: Size) -> Picture {
        let detail =
            |at: &usize| RaftDetail::from_cluster(self.cluster(*at), &self.views()[*at], scene);
        let details: Vec<_> = drawn.iter().map(detail).collect();
        let side = |(&cluster, detail)| PanelInput {
            cluster,
            view: &self.views()[cluster],
            detail,
            heading: None,
        };
        compose(
            &drawn.iter().zip(&details).map(side).collect::<Vec<_>>(),
            scene,
            &PictureFocus::default(),
            size,
        )
    }

    fn lines(&self) -> String {
        let lines =
            self.screen.run().issued().iter().map(|it| format!("{} {}", it.at.0, it.request));
        lines.collect::<Vec<_>>().join("; ")
    }
}

const HEALTHY: &str = "healthy: every Region has all its replicas";
const BLOCKED: &str = "degraded: dead learners block TiFlash for table stock";
const ONE_COPY: &str = "degraded: only 1 TiKV replica instead of 3";

#[test]
fn an_election_is_traced_to_the_failure_of_the_previous_leader() {
    for line in ["stop store 1", "restart store 1", "pause store 1", "cut 1 2,5,502,503,pd"] {
        let mut visit = Visit::of(library::PLAYGROUND);
        let before = visit.cluster(0).events().len();
        visit.enter(line);
        let is_elected = (0..120).any(|_| {
            visit.wait(SECOND / 2);
            let events = &visit.cluster(0).events()[before..];
            events.iter().any(|event| matches!(event.kind, EventKind::BecameLeader { .. }))
        });
        assert!(is_elected, "{line}");
        let events = visit.cluster(0).events();
        let last = events.iter().rposition(|it| matches!(it.kind, EventKind::BecameLeader { .. }));
        let why = last.map(|at| Question::Event(EventId(at as u64)));
        let election = why.and_then(|why| why.answer(events)).expect("it has an answer");
        let root = WhyGraph::new(events, election).chain(events).pop().expect("it has a root");
        let kind = &events[root.0 as usize].kind;
        let is_command = matches!(kind, EventKind::Commanded(_));
        assert!(is_command && before <= root.0 as usize, "{line}: {kind:?}");
    }
}

#[test]
fn the_finding_of_the_fix_says_why_tiflash_is_not_ready() {
    let mut visit = Visit::of(library::PLAYGROUND);
    (0..2).for_each(|_| drop(visit.follow()));
    visit.suggestion();
    visit.wait(10 * SECOND);
    assert_eq!(
        visit.verdicts(),
        [BLOCKED, "degraded: only 1 TiFlash store is usable for 2 replicas"]
    );
    visit.reset_tiflash();
    let mut seen = Vec::new();
    for _ in 0..120 {
        seen.push(visit.verdicts());
        visit.wait(SECOND / 2);
    }
    seen.dedup();
    let is_coming = |at: usize| seen.iter().any(|both| both[at].contains("being built"));
    assert!(!is_coming(0) && is_coming(1), "{seen:?}");
}

fn at_the_bug() -> Visit {
    let mut visit = Visit::of(library::PLAYGROUND);
    (0..2).for_each(|_| drop(visit.follow()));
    visit.suggestion();
    visit.reset_tiflash();
    visit.wait(MINUTE);
    visit
}

#[test]
fn further_suggestions_cure_the_bug_and_the_lookup_loop() {
    let mut visit = at_the_bug();
    let menu = top_actions(&visit.views()[0], Some(EntityRef::Pd), AllowedActions::ALL, Lang::En);
    assert!(visit.choose(menu.last().expect("PD can lose its records")));
    visit.wait(MINUTE);
    let followed: Vec<_> = std::iter::from_fn(|| visit.follow()).take(9).collect();
    for label in ["Remove the dead learners", "Add 2 TiKV stores", "Restart"] {
        assert!(followed.iter().any(|it| it.starts_with(label)), "no {label} in {followed:?}");
    }
    visit.wait(MINUTE);
    assert_eq!(visit.verdicts(), [HEALTHY; 2], "{followed:?}");
}

#[test]
fn the_headline_blames_an_action_only_if_it_caused_the_state() {
    let mut visit = Visit::of(library::PLAYGROUND);
    visit.enter("stop store 1");
    visit.wait(MINUTE);
    assert_eq!(visit.headline(), "Every Region has a leader again, and writes go on.");
    visit.enter("stop store 2");
    assert_eq!(visit.headline(), "TiKV 2 stopped, and 8 Regions lost their majority.");
    // A learner has no vote, and PD can do without a follower.
    for (line, name) in [("stop store 502", "TiFlash 502"), ("stop pd 3", "pd-3")] {
        visit.wait(SECOND);
        visit.enter(line);
        assert_eq!(visit.headline(), format!("{name} stopped. Writes still fail."));
    }
    visit.enter("stop pd");
    assert_eq!(visit.headline(), "PD stopped: your app can neither read nor write.");
}

#[test]
fn a_region_without_its_first_leader_offers_no_empty_why() {
    let mut visit = Visit::of(library::PLAYGROUND);
    // The first election takes seconds only behind the slow link.
    visit.enter("pd-ctl operator add transfer-leader 60 5");
    visit.wait(20 * SECOND);
    visit.enter("pd-ctl operator add split-region 60 --policy=scan");
    let mut moments = 0;
    for _ in 0..200 {
        visit.wait(100);
        // This fails if the sentence has a question without an answer.
        visit.sentence(0);
        moments += usize::from(Verdict::from_view(&visit.views()[0]).health == Health::Unavailable);
    }
    assert!(moments > 0, "the new Region never lacked a leader");
}

#[test]
fn a_recovery_without_any_store_is_called_hopeless() {
    let mut visit = Visit::of(library::PLAYGROUND);
    for line in ["stop store 1,2,502,5,503", "wait 30s"] {
        visit.enter(line);
    }
    assert!(visit.sentence(0).contains("Start the stopped voters again"), "{}", visit.sentence(0));
    visit.enter("pd-ctl unsafe remove-failed-stores 1,2,502,5,503");
    assert_eq!(visit.headline(), "No TiKV store is left, and the data is gone.");
    assert!(visit.sentence(0).contains("backup"), "{}", visit.sentence(0));
    assert_eq!(visit.suggestion(), None);
}

#[test]
fn a_start_that_the_cluster_refuses_gives_way_to_a_recovery() {
    let mut visit = Visit::of(library::PLAYGROUND);
    visit.enter("stop store 1,2");
    assert_eq!(visit.suggestion().expect("a majority is lost").label, "Start TiKV 1 and 2");

    visit.enter("pd-ctl config set strictly-match-label true; refused: start store 1,2");

    assert_eq!(visit.suggestion().expect("a majority is lost").label, "Run unsafe recovery");
}

#[test]
fn a_repair_that_the_cluster_would_refuse_is_not_suggested() {
    let mut visit = Visit::of(library::PLAYGROUND);
    visit.enter("stop store 502");
    assert_eq!(visit.suggestion().expect("a store is stopped").label, "Start TiFlash 502");

    visit.enter("pd-ctl config set strictly-match-label true");
    let next = visit.screen.suggestion();
    assert!(
        !matches!(&next, Some(Suggestion::Do(action)) if action.label.starts_with("Start")),
        "{next:?}"
    );
}

#[test]
fn both_releases_look_up_a_listed_member_and_one_logs_less() {
    let mut visit = at_the_bug();
    let menu = top_actions(&visit.views()[0], Some(EntityRef::Pd), AllowedActions::ALL, Lang::En);
    assert!(visit.choose(menu.last().expect("PD can lose its records")));
    visit.wait(5 * MINUTE);
    assert!(visit.sentence(1).contains("but logs it less often"), "{}", visit.sentence(1));
    let logged =
        |at: usize| visit.views()[at].matrix.failed_lookups.iter().map(|it| it.logged).sum::<u64>();
    assert!(5 * logged(1) < logged(0), "{} and {}", logged(0), logged(1));
}

#[test]
fn one_copy_is_not_healthy_although_tiflash_is_available() {
    let mut visit = Visit::of("own-cluster");
    visit.enter("load all 1/s");
    visit.enter("stop store 1,2");
    assert_eq!(visit.verdicts()[0], "unavailable: 5 Regions have no majority");
    visit.follow();
    visit.wait(5 * MINUTE);
    assert_eq!(visit.verdicts()[1], ONE_COPY);
}

#[test]
fn stopped_tiflash_stores_are_neither_fine_nor_dead() {
    let mut visit = Visit::of(library::PLAYGROUND);
    let is_silent = |visit: &Visit| {
        let picture = visit.picture(&[0], &Scene::default(), Size::new(1_200, 700));
        picture.panels[0].blocks.iter().any(|block| block.is_tiflash_unresponsive)
    };
    visit.enter("stop store 502");
    visit.wait(30 * SECOND);
    assert!(!is_silent(&visit));
    visit.enter("stop store 503");
    visit.wait(30 * SECOND);
    assert!(is_silent(&visit));
    assert!(
        visit.verdicts()[0].contains("TiFlash 502 and 503 are stopped"),
        "{:?}",
        visit.verdicts()
    );
}

#[test]
fn a_close_view_and_the_narrator_speak_of_the_same_election() {
    let mut visit = Visit::of(library::PLAYGROUND);
    visit.enter("stop store 1");
    let said = |shown| visit.narrate(0, shown).headline;
    assert_eq!(said(None), "TiKV 1 stopped, and 3 Regions lost their leaders.");
    assert_eq!(said(Some(RegionId(60))), "TiKV 1 stopped, and Region 60 lost its leader.");
    assert!(!said(Some(RegionId(70))).contains("leader"), "Region 70 has its leader");
}

#[test]
fn a_remark_ends_with_its_reason() {
    let shown_reason = |visit: &Visit| {
        let picture = visit.picture(&[0], &Scene::default(), Size::new(1_200, 700));
        let Some(PdActivity::Blocked(reason, _)) = picture.panels[0].pd_activity else {
            return None;
        };
        Some(reason)
    };
    // Here PD finds its reason only once the store is back, when it is already outdated.
    let patched = "pd-ctl config set max-store-down-time 2h;\
        pd-ctl scheduler add evict-leader-scheduler 2;wait 1m;stop store 2;wait 40m;start store 2";
    let scaled = "pd-ctl store delete 2;wait 5m;add store 4 tikv";
    for (stores, lines, reason, is_shown_before) in [
        ("store 1,2,3,4 tikv", patched, BlockedReason::PeerDownStoreUp, false),
        ("store 1,2,3 tikv\nstore 8,9 tiflash", scaled, BlockedReason::NoStoreToReplace, true),
    ] {
        let text = format!("scenario own\nreleases 8.5.8\n{stores}\ntable pay.ledger regions 6\n");
        let mut visit = Visit::opening(Scenario::parse("own", &text).expect("it is valid"));
        visit.enter("load all 1/s");
        visit.wait(MINUTE);
        let (fault, repair) = lines.rsplit_once(';').expect("there are several lines");
        fault.split(';').for_each(|line| visit.enter(line));
        assert_eq!(shown_reason(&visit), is_shown_before.then_some(reason));

        visit.enter(repair);
        visit.wait(10 * SECOND);
        let mut is_kept = false;
        for _ in 0..90 {
            visit.wait(SECOND);
            is_kept |= visit.views()[0].pd.blocked_repairs.iter().any(|it| it.reason == reason);
            assert_ne!(shown_reason(&visit), Some(reason));
        }
        assert!(is_kept, "PD itself no longer keeps {reason:?}, so this case tests nothing");
    }
}

#[test]
fn menus_begin_with_the_actions_that_the_cures_name() {
    let visit = at_the_bug();
    let lines = |entity| {
        let menu = top_actions(&visit.views()[0], Some(entity), AllowedActions::ALL, Lang::En);
        menu.iter().map(|choice| choice.requests[0].to_string()).collect::<Vec<_>>()
    };
    assert_eq!(lines(EntityRef::Store(StoreId(5)))[..2], ["stop store 5", "restart store 5"]);
    let cross = EntityRef::Peer(RegionId(70), StoreId(503));
    assert_eq!(lines(cross)[0], "pd-ctl operator add remove-peer 70 503");
    let limited = offers(&visit.views()[0], AllowedActions::parse("write, nonsense")).concat();
    assert!(!limited.is_empty() && limited.iter().all(|choice| choice.kind == ActionKind::Write));
}

/// What the bar, PD, the stores, the tables and the peers offer, as one list each.
pub(super) fn offers(view: &ClusterView, allowed: AllowedActions) -> Vec<Vec<QuickAction>> {
    let menu = |entity| top_actions(view, Some(entity), allowed, Lang::En);
    let buttons = ActionBar::new(&[view], allowed).buttons.into_iter();
    let peers = view.matrix.rows.iter().flat_map(|row| {
        view.matrix.members(row).map(|(_, lane)| EntityRef::Peer(row.region, lane.id))
    });
    let mut menus: Vec<Vec<QuickAction>> = vec![
        buttons.flat_map(|it| it.actions(view, None, allowed, Lang::En)).flatten().collect(),
        menu(EntityRef::Pd),
        view.matrix.stores.iter().flat_map(|lane| menu(EntityRef::Store(lane.id))).collect(),
        view.tables.iter().flat_map(|table| menu(EntityRef::Table(table.id))).collect(),
        peers.flat_map(menu).collect(),
    ];
    for menu in &mut menus {
        menu.retain(|action| action.disabled_reason.is_none());
    }
    menus
}

/// The episode of the last action can be explained, is told in short sentences, and calls no
/// running store stopped. Returns its headline.
fn check_episode(visit: &Visit, at: usize, shown: Option<RegionId>, context: &str) -> String {
    let action =
        visit.screen.model.runs.last_action().and_then(|action| *action.first_events.get(at)?);
    let Narration { headline, sentence, question, .. } = visit.narrate(at, shown);
    let context = format!("“{headline} {sentence}” after {context}");
    assert!(action.is_none() || question.is_some(), "no Why?: {context}");
    assert!(headline.chars().count() <= 90 && !context.contains("{ $"), "{context}");

    for store in visit.cluster(at).stores().filter(|store| store.is_running()) {
        for words in ["stopped", "is stopped", "is out of service", "which is stopped"] {
            let claims = [format!(" {} {words}", store.id()), format!(" {}, {words}", store.id())];
            let said = format!("{headline} {sentence}");
            assert!(!claims.iter().any(|claim| said.contains(claim)), "{context}");
        }
    }
    // A claim that writes work is about the Region that is shown, or else about all.
    if ["writes go on", "writes work"].iter().any(|it| headline.to_lowercase().contains(it)) {
        let cluster = visit.cluster(at);
        let exists = |id: &RegionId| visit.views()[at].matrix.row(*id).is_some();
        let mut regions = cluster.region_ids().filter(exists);
        let is_subject = |id| action.is_none() || shown.filter(exists).is_none_or(|it| it == id);
        assert!(regions.all(|id| !is_subject(id) || can_commit(cluster, id)), "{context}");
    }
    headline
}

/// Only a healthy cluster is offered a new failure, and only a stopped store is offered a start.
fn check_suggestion(visit: &Visit, context: &str) {
    let Some(Suggestion::Do(action)) = visit.screen.suggestion() else { return };
    for request in &action.requests {
        if let Request::Command(Command::StopStores(_)) = request {
            let mut healths = visit.views().iter().map(|view| view.findings.health);
            assert!(healths.all(|it| it == Health::Healthy), "{}: {context}", action.label);
        }
        if let Request::Command(Command::StartStores(ids)) = request {
            let is_stopped = |id: &StoreId| {
                let mut stores = (0..2).filter_map(|at| visit.cluster(at).store(*id));
                stores.any(|store| !store.is_running())
            };
            assert!(ids.iter().all(is_stopped), "{}: {context}", action.label);
        }
    }
}

/// A scene of free play at a random distance and size can be read, and shows every fault.
fn check_any_scene(visit: &Visit, random: &mut Prng, context: &str) {
    let drawn: &[usize] = if random.once_in(2) { &[0] } else { &[0, 1] };
    let views: Vec<_> = drawn.iter().map(|at| &visit.views()[*at]).collect();
    let close = worst_region(&views).map_or(ZoomLevel::Cluster, ZoomLevel::Region);
    let zoom = random.one_of(&[close, ZoomLevel::Region(RegionId(60)), ZoomLevel::Cluster]);
    let mut scene = Scene::for_free_play(&views, zoom);
    assert_eq!(scene.zoom, zoom, "the Region stays: {context}");
    if random.once_in(3) {
        scene.layers = scene.layers.with(Layer::Caches, false).with(Layer::Disks, false);
    }
    let (width, height) = random.one_of(&[(1_345, 579), (956, 519), (676, 280), (366, 500)]);
    let (size, lang) = (Size::new(width, height), random.one_of(&Lang::ALL));
    let picture = visit.picture(drawn, &scene, size);
    let drawing = Drawing::from_picture(&picture, lang);
    let context = format!("{size:?} {scene:?} {drawn:?} {lang:?}: {context}");
    assert_eq!(tests::drawing::faults(&drawing, size), [""; 0], "{context}");
    check_named_region(visit, drawn, picture.scene.region(), &context);
    for (side, panel) in picture.panels.iter().enumerate() {
        check_signs(panel, &picture.scene, visit.cluster(side), &context);
        check_remark(panel, visit.cluster(side), &context);
        let items = drawing.items.iter().filter(|item| item.panel_index() == side);
        let mut colors = items.flat_map(|item| item.colors());
        let shows_a_fault =
            colors.any(|it| matches!(it, Color::Warn | Color::Broken | Color::Dark));
        assert!(shows_a_fault || views[side].findings.health == Health::Healthy, "{context}");
    }
}

/// Beside a close view, the narrator tells the election of no other Region than the shown one.
fn check_named_region(visit: &Visit, drawn: &[usize], shown: Option<RegionId>, context: &str) {
    let Some(region) = shown else { return };
    for at in drawn {
        let Narration { headline, sentence, .. } = visit.narrate(*at, shown);
        let said = format!("{headline} {sentence}");
        if !said.contains("new leader") && !said.contains("its leader") {
            continue;
        }
        for rest in said.split("Region ").skip(1) {
            let number: String = rest.chars().take_while(char::is_ascii_digit).collect();
            assert!(number.is_empty() || number == region.to_string(), "{said}: {context}");
        }
    }
}

/// PD's remark waits for a store only while a member does not answer, and says that a learner is
/// in the way only while there is a dead one.
fn check_remark(panel: &Panel, cluster: &Cluster, context: &str) {
    match panel.pd_activity {
        Some(PdActivity::Blocked(BlockedReason::PeerDownStoreUp, _)) => {
            let is_up = |it: &Column| it.pd_status == Some(StatusInPd::Known(StoreStatus::Up));
            let is_well = cluster.dead_peers().is_empty() && panel.columns.iter().all(is_up);
            assert!(!is_well, "PD waits for nothing: {context}");
        }
        Some(PdActivity::LearnerInTheWay(store)) => {
            let is_dead = |id| mark(cluster, id, store) == Some(ReplicaState::Dead);
            assert!(cluster.region_ids().any(is_dead), "no learner is in the way: {context}");
        }
        _ => {}
    }
}

/// Each store with a fault is on a card that shows it, and each Region without writes is in a
/// broken row or counted as broken.
fn check_signs(panel: &Panel, scene: &Scene, cluster: &Cluster, context: &str) {
    let card = |id: StoreId| {
        panel.columns.iter().find(|it| it.stores.contains(&id)).expect("no store is left out")
    };
    for store in cluster.stores() {
        let card = card(store.id());
        assert_eq!(card.is_running, store.is_running(), "{context}");
        if store.is_running()
            && cluster.disk(store.id()).is_some_and(|it| it.usage() != DiskUsage::Normal)
        {
            // TiFlash goes on writing to a full disk, so its sign is the milder one.
            let has_gauge = scene.layers.has(Layer::Disks) && card.disk_space != SpaceState::Enough;
            let has_sign = card
                .badges
                .iter()
                .any(|it| matches!(it, FaultBadge::DiskFull | FaultBadge::LowSpace));
            assert!(has_gauge || has_sign, "{context}");
        }
    }
    for fault in cluster.faults() {
        let Fault::Cut(links) = fault else { continue };
        for (from, to) in
            links.from.iter().flat_map(|from| links.to.iter().map(move |to| (from, to)))
        {
            let stores = [from, to]
                .map(|end| if let Node::Store(id) = end { Some(card(*id)) } else { None });
            let says_so = |sign: &FaultBadge| {
                matches!(sign, FaultBadge::CutOff | FaultBadge::NoLink(_) | FaultBadge::NoPd)
            };
            let is_shown =
                stores.iter().flatten().any(|it| !it.is_running || it.badges.iter().any(says_so));
            assert!(is_shown, "{from:?} to {to:?}: {context}");
        }
    }
    let is_in_a_row = |id| {
        panel.rows().any(|row| row.health == RegionHealth::Broken && row.regions.contains(&id))
    };
    let hidden = cluster.region_ids().filter(|id| !can_commit(cluster, *id) && !is_in_a_row(*id));
    assert!(hidden.count() <= panel.hidden_regions.map_or(0, |rest| rest.broken), "{context}");
}

fn check_picture(picture: &Panel, cluster: &Cluster, context: &str) {
    assert_eq!(picture.columns.len(), cluster.stores().count(), "{context}");
    for (at, column) in picture.columns.iter().enumerate() {
        let store = cluster.store(column.stores[0]).expect("a column is a store");
        let status = cluster.pd().stores().get(&store.id()).map(|it| it.status(cluster.now()));
        assert_eq!(column.is_running, store.is_running(), "{context}");
        assert_eq!(
            column.pd_status,
            Some(status.map_or(StatusInPd::Unknown, StatusInPd::Known)),
            "{context}"
        );
        for row in picture.rows() {
            let drawn = row.members.iter().find(|member| member.column == at);
            let real: Vec<_> =
                row.regions.iter().map(|id| mark(cluster, *id, store.id())).collect();
            let leads = real.iter().filter(|mark| **mark == Some(ReplicaState::Leader)).count();
            for mark in &real {
                let mark = mark.map(|it| if leads < real.len() { it.without_leader() } else { it });
                let place = (&row.regions, store.id());
                assert_eq!(drawn.map(|member| member.state), mark, "{place:?}: {context}");
            }
        }
    }
    let is_drawn = |id| picture.rows().any(|row| row.regions.contains(&id));
    let hidden = cluster.region_ids().filter(|id| !is_drawn(*id)).count();
    assert!(hidden <= picture.hidden_regions.map_or(0, |rest| rest.regions), "{context}");
}

/// The mark that a peer should have, read from the stores and PD without the crate `view`.
fn mark(cluster: &Cluster, id: RegionId, store: StoreId) -> Option<ReplicaState> {
    let (info, machine) = (cluster.pd().region(id), cluster.store(store)?);
    // After an unsafe recovery, PD may have forgotten a Region that only stopped stores hold.
    let forgotten = cluster.leaderless().find(|region| region.id == id);
    let region =
        cluster.newest_region(id).or(info.map(|info| &info.region)).or(forgotten.as_ref())?;
    let Some(member) = region.peer_on(store) else {
        let leads = machine.peer(id)?.is_leader();
        return Some(if leads { ReplicaState::StrayLeader } else { ReplicaState::Stray });
    };
    let leader = cluster.leader_of(id);
    let others: Vec<_> =
        cluster.stores().filter(|other| other.id() != store && other.is_running()).collect();
    let voters = region.peers.iter().filter(|peer| peer.role != PeerRole::Learner);
    let cut_voters = voters.clone().filter(|voter| is_cut(cluster, store, voter.store));
    let reaches_no_majority = 2 * cut_voters.count() >= voters.count();
    let is_isolated = (leader.is_none() && reaches_no_majority)
        || (others.len() > 1 && others.iter().all(|other| is_cut(cluster, store, other.id())));
    let is_replaced = info.and_then(|info| info.leader).is_some_and(|leader| leader.store != store);
    if let Some(leader) = leader.filter(|leader| leader.store() == store) {
        return Some(match leader.force_leader() {
            Some(_) => ReplicaState::ForceLeader,
            None if is_replaced && (is_isolated || reaches_no_majority) => {
                ReplicaState::ReplacedLeader
            }
            None if has_majority(cluster, id, |_| true) => ReplicaState::Leader,
            None => ReplicaState::StrandedLeader,
        });
    }
    let has_data = machine.peer(id).map(|peer| peer.is_initialized());
    let is_down = info.is_some_and(|it| it.down_peers.iter().any(|(peer, _)| peer.id == member.id));
    let is_pending = info.is_some_and(|it| it.is_pending(member.id));
    let is_erased = cluster.dead_reason(id, member) == Some(DeadReason::StoreErased);
    // PD's report is outdated once the leader hears from the member again.
    let (is_down, is_pending) = match is_catching_up(cluster, id, member) {
        _ if is_erased => (false, false),
        Some(is_behind) => (false, is_behind && (is_down || is_pending)),
        None => (is_down, is_pending),
    };
    let dead_reason = cluster.dead_reason(id, member);
    let is_unsplit = machine.tombstone_of(id).is_none()
        && machine.peers().any(|peer| {
            peer.is_initialized() && peer.region_id() != id && peer.region().contains(&region.start)
        });
    // PD has just added the member, and no leader has told its store yet.
    let adds_member = sim::pd::operators::steps::OpStep::AddLearner(member);
    let is_new = machine.tombstone_of(id) != Some(member.id)
        && cluster.pd().operator(id).is_some_and(|operator| operator.steps.contains(&adds_member));
    let lacks_address = |from: StoreId, to: StoreId| {
        let client = cluster.store(from).expect("it is a store").client();
        let is_unknown = !cluster.pd().stores().contains_key(&to);
        client.blacklist().any(|listed| listed == to)
            || (is_unknown && client.connections_to(to).any(|task| task.is_resolve_loop()))
    };
    let is_cut_off = leader.map(|leader| leader.store()).is_some_and(|leader| {
        is_cut(cluster, leader, store)
            || lacks_address(leader, store)
            || lacks_address(store, leader)
    }) && has_majority(cluster, id, |_| true);
    let is_full = cluster.disk(store).is_some_and(|disk| disk.usage() != DiskUsage::Normal);
    Some(match (dead_reason, member.role) {
        (Some(DeadReason::StoreStopped), _) => ReplicaState::Stopped,
        (Some(DeadReason::NoPeerOnStore), _) if is_unsplit || is_new => {
            if is_cut_off || is_isolated { ReplicaState::CutOff } else { ReplicaState::Pending }
        }
        (Some(_), _) => ReplicaState::Dead,
        _ if has_data.is_none() && machine.tombstone_of(id) == Some(member.id) => {
            ReplicaState::Dead
        }
        _ if machine.peer(id).is_some_and(|peer| peer.is_leader()) => ReplicaState::ReplacedLeader,
        _ if is_down && has_data != Some(false) => ReplicaState::Down,
        _ if is_cut_off || is_isolated => ReplicaState::CutOff,
        // Chance decides whether PD lists a follower with a full disk as pending. The picture of
        // the whole cluster shows the disk instead.
        (_, PeerRole::Voter) if is_pending && has_data == Some(true) && is_full => {
            ReplicaState::Follower
        }
        _ if has_data != Some(true) || is_pending => ReplicaState::Pending,
        (_, PeerRole::Learner) => ReplicaState::Learner,
        _ if leader.is_none() => ReplicaState::Leaderless,
        (_, PeerRole::Voter) => ReplicaState::Follower,
        (_, PeerRole::IncomingVoter | PeerRole::DemotingVoter) => ReplicaState::Joint,
    })
}

/// Whether a member has yet to catch up with its leader. `None` unless the two hear each other, or
/// are about to after a repair.
fn is_catching_up(cluster: &Cluster, id: RegionId, member: Peer) -> Option<bool> {
    let leader = cluster.leader_of(id)?;
    let ends = [Node::Store(leader.store()), Node::Store(member.store)];
    let is_cut = cluster.faults().iter().any(|fault| {
        let Fault::Cut(links) = fault else { return false };
        let joins = |from, to| links.from.contains(from) && links.to.contains(to);
        joins(&ends[0], &ends[1]) || joins(&ends[1], &ends[0])
    });
    let follows = cluster.store(member.store)?.peer(id)?.leader_id() == Some(leader.id());
    if is_cut {
        return None;
    }
    let progress = leader.progress().into_iter().find(|progress| progress.peer == member.id)?;
    let peer = cluster.store(member.store)?.peer(id)?;
    // The store may still have the peer that this member replaces.
    let has_entry_of_leader =
        peer.id() == member.id && peer.term_at(peer.last_index()) == Some(leader.term());
    if follows
        && progress.state == ProgressState::Probe
        && progress.matched == 0
        && has_entry_of_leader
    {
        return Some(false);
    }
    let has_whole_log = progress.matched == leader.last_index();
    if !follows || (progress.state == ProgressState::Probe && !has_whole_log) {
        let events = cluster.events().iter().rev();
        let mut recent = events.take_while(|event| cluster.now().since(event.at) < 2 * MINUTE);
        let is_repaired = recent.any(|event| {
            matches!(event.kind, EventKind::StoreStarted(store) if store == member.store)
                || matches!(event.kind, EventKind::Commanded(sim::Command::Heal(_)))
        });
        return is_repaired.then_some(true);
    }
    Some(progress.state == ProgressState::Snapshot || progress.matched + 1 < leader.first_index())
}

fn can_commit(cluster: &Cluster, id: RegionId) -> bool {
    has_majority(cluster, id, |store| {
        cluster.disk(store).is_some_and(|it| it.usage() == DiskUsage::Normal)
    })
}

/// Whether a Region's leader can reach a majority of the old and of the new voters, on stores that
/// count.
fn has_majority(cluster: &Cluster, id: RegionId, counts: impl Fn(StoreId) -> bool) -> bool {
    let Some(leader) = cluster.leader_of(id).filter(|it| it.force_leader().is_none()) else {
        return false;
    };
    // A voter behind the slow link gets the split that creates its peer before the first write.
    let events = cluster.events().iter().rev();
    let mut recent = events.take_while(|event| cluster.now().since(event.at) <= 5 * SECOND);
    let parent = recent.find_map(|event| {
        let EventKind::RegionSplit { region, new, .. } = &event.kind else { return None };
        new.iter().any(|part| part.id == id).then_some(region.id)
    });
    let answers = |peer: &&Peer| {
        let has_peer = |id| cluster.store(peer.store).is_some_and(|store| store.peer(id).is_some());
        (has_peer(id) || parent.is_some_and(has_peer))
            && counts(peer.store)
            && !is_cut(cluster, leader.store(), peer.store)
    };
    [PeerRole::IncomingVoter, PeerRole::DemotingVoter].into_iter().all(|joint| {
        let peers = leader.region().peers.iter();
        let voters = peers.filter(|peer| [PeerRole::Voter, joint].contains(&peer.role));
        voters.clone().count() < 2 * voters.filter(answers).count()
    })
}

/// Whether the link between two stores is cut in at least one direction.
fn is_cut(cluster: &Cluster, a: StoreId, b: StoreId) -> bool {
    let is_cut_from = |from: Node, to: Node| {
        cluster.faults().iter().any(|fault| {
            matches!(fault, Fault::Cut(cut) if cut.from.contains(&from) && cut.to.contains(&to))
        })
    };
    is_cut_from(a.into(), b.into()) || is_cut_from(b.into(), a.into())
}

/// Whether a Region has an operator, or has had one or a split within the last 70 seconds.
fn is_changing(cluster: &Cluster, id: RegionId) -> bool {
    let events = cluster.events().iter().rev();
    let mut recent = events.take_while(|event| cluster.now().since(event.at) < 70 * SECOND);
    cluster.pd().operator(id).is_some()
        || recent.any(|event| {
            if let EventKind::RegionSplit { region, new, .. } = &event.kind {
                return new.iter().chain([region]).any(|part| part.id == id);
            }
            matches!(&event.kind, EventKind::OperatorEnded { region, .. } if *region == id)
        })
}

fn check_verdict(verdict: &Verdict, cluster: &Cluster, context: &str) {
    let tables = cluster.tidb().tables();
    let mut issues: Vec<_> =
        tables.flat_map(|it| cluster.health_of(HealthScope::Table(it.id))).collect();
    let is_out = !cluster.pd().gives_timestamps()
        || cluster.leaderless().next().is_some()
        || !cluster.region_ids().all(|id| can_commit(cluster, id))
        || cluster.region_ids().next().is_none()
        || issues.contains(&HealthIssue::RowsWithoutRegion);
    assert_eq!(verdict.health == Health::Unavailable, is_out, "{verdict:?}: {context}");
    assert_eq!(verdict.lost_writes, cluster.client_stats().lost(), "{context}");
    // Routine scheduling speaks against a change of replicas, but not against the cluster's health.
    issues.retain(|issue| {
        !matches!(issue, HealthIssue::OperatorUnderWay { .. } | HealthIssue::Disagreement { .. })
    });
    // So do PD's lagging records, for about a minute after a Region has changed.
    issues.retain(|issue| {
        let (HealthIssue::PeerPending { region, .. } | HealthIssue::UnknownToPd(region)) = issue
        else {
            return true;
        };
        !is_changing(cluster, *region)
    });
    let is_harmed = !issues.is_empty()
        || cluster.dead_peers().iter().any(|(region, _, reason)| {
            *reason != DeadReason::NoPeerOnStore || !is_changing(cluster, *region)
        })
        || !cluster.orphaned_resolve_loops().is_empty()
        || cluster.tidb().tables().any(|table| {
            let is_dip =
                table.available && table.missing_regions.iter().all(|id| is_changing(cluster, *id));
            table.awaits_tiflash() && !is_dip
        });
    assert!(!is_harmed || verdict.health != Health::Healthy, "{issues:?}: {context}");
}

mod slow {
    use super::*;

    #[test]
    fn suggestions_end_in_a_healthy_cluster_after_other_beginnings() {
        for (id, lines) in [
            ("own-cluster", "load all 1/s"),
            ("playground", "stop store 1;wait 30s"),
            ("playground", "stop store 5;wait 30s"),
            ("playground", "stop store 1,2"),
            ("playground", "stop store 1,2,5,502,503;stop pd"),
            ("playground", "cut 1 2,5,502,503,pd;wait 30s"),
            ("playground", "add store 6 tikv zone dc2;wait 2m"),
            ("playground", "stop store 503;lose disk of 503;wait 30s"),
        ] {
            let mut visit = Visit::of(id);
            lines.split(';').for_each(|line| visit.enter(line));
            let count = std::iter::from_fn(|| visit.follow()).take(15).count();
            visit.wait(MINUTE);
            assert!(count < 15, "the suggestions loop: {}", visit.lines());
            if !lines.contains("disk") {
                assert_eq!(visit.verdicts(), [HEALTHY; 2], "{}", visit.lines());
            }
        }
    }

    #[test]
    fn three_clicks_show_the_bug_beside_the_fix_at_any_pace() {
        for pause in [0, 333, 1_900, 7_050, 25_000, 2 * MINUTE, 11 * MINUTE, 31 * MINUTE] {
            let mut visit = Visit::of(library::PLAYGROUND);
            assert_eq!(visit.verdicts(), [HEALTHY; 2]);
            for label in ["Fail zone dc1", "Run unsafe recovery"] {
                visit.suggestion();
                visit.wait(pause);
                assert_eq!(visit.follow().as_deref(), Some(label), "pause {pause}");
            }
            visit.suggestion();
            visit.wait(pause);
            assert_eq!(visit.reset_tiflash(), "Reset TiFlash replicas of orders, stock to 1");
            visit.wait(MINUTE);
            assert_eq!(visit.verdicts(), [BLOCKED, ONE_COPY], "pause {pause}");
            assert!(
                visit.sentence(0).contains("dead learner on TiFlash 503"),
                "{}",
                visit.sentence(0)
            );
            assert!(visit.views()[1].tables.iter().all(|table| table.is_tiflash_ready()));
            assert!(visit.sentence(1).contains("TiKV store"), "{}", visit.sentence(1));
            let lost = |at: usize| Verdict::from_view(&visit.views()[at]).lost_writes;
            assert!(lost(0) > 0 && lost(0) == lost(1), "pause {pause}");
        }
    }
}

mod random {
    use super::*;

    fn force_a_leader(visit: &mut Visit) {
        visit.enter("stop store 1,2");
        visit.wait(MINUTE);
        visit.enter("pd-ctl unsafe remove-failed-stores 1,2");
        let is_forced = (0..60).any(|_| {
            visit.wait(SECOND);
            mark(visit.cluster(0), RegionId(60), StoreId(5)) == Some(ReplicaState::ForceLeader)
        });
        assert!(is_forced, "{}", visit.lines());
    }

    #[test]
    fn picture_verdict_and_headline_agree_with_the_simulation_after_random_actions() {
        const SEEDS: u64 = 25;
        let seeds = seeds::range(SEEDS);
        let (mut marks, mut healths, mut headlines) = (Vec::new(), Vec::new(), Vec::new());
        for seed in seeds.clone() {
            let (mut visit, mut random) = (Visit::of(library::PLAYGROUND), Prng::new(seed));
            // Random actions seldom get as far as a recovery, so some runs begin within one.
            if (seed + 1).is_multiple_of(SEEDS) {
                force_a_leader(&mut visit);
            }
            // The first arrangement has a card for each store, so each mark can be compared.
            let mut arrangements = [420, 1_200].map(|height| {
                let size = Size::new(2_400, height);
                (size, visit.picture(&[0, 1], &Scene::default(), size).arrangement)
            });
            for _ in 0..12 {
                let views: Vec<_> = visit.views().iter().collect();
                let offered = match visit.screen.suggestion() {
                    Some(Suggestion::Do(choice)) if random.once_in(2) => vec![choice],
                    Some(_) | None => random.one_of(&offers(views[0], AllowedActions::ALL)),
                };
                if !offered.is_empty() {
                    visit.choose(&random.one_of(&offered));
                }
                for longest in [0, 2 * SECOND, 20 * SECOND, MINUTE] {
                    visit.wait(random.between(0, longest));
                    visit.wait_for_incoming_leaders();
                    let context = visit.lines();
                    let (size, arrangement) = &mut arrangements[random.one_of(&[0, 1])];
                    let focus = PictureFocus::default();
                    let detail = RaftDetail::default();
                    let sides = [0, 1].map(|at| PanelInput {
                        cluster: at,
                        view: &visit.views()[at],
                        detail: &detail,
                        heading: None,
                    });
                    let picture =
                        recompose(arrangement.as_deref(), &sides, &Scene::default(), &focus, *size);
                    *arrangement = picture.arrangement;
                    for (at, panel) in picture.panels.iter().enumerate() {
                        let verdict = Verdict::from_view(&visit.views()[at]);
                        check_picture(panel, visit.cluster(at), &context);
                        check_verdict(&verdict, visit.cluster(at), &context);
                        visit.sentence(at);
                        for shown in [None, Some(RegionId(60))] {
                            headlines.push(check_episode(&visit, at, shown, &context));
                        }
                        marks.extend(panel.rows().flat_map(|row| &row.members).map(|it| it.state));
                        healths.push(verdict.health);
                    }
                    check_suggestion(&visit, &context);
                    check_any_scene(&visit, &mut random, &context);
                }
            }
        }
        if !seeds::include_all(&seeds, SEEDS) {
            return;
        }
        for words in
            [" stopped", " is back", "has caught up", "Writes still fail", "is connected again"]
        {
            assert!(headlines.iter().any(|it| it.contains(words)), "no headline said {words:?}");
        }
        use ReplicaState::{
            Dead, Follower, ForceLeader, Leader, Leaderless, Learner, Pending, Stopped,
            StrandedLeader,
        };
        for mark in [
            Leader,
            StrandedLeader,
            ForceLeader,
            Follower,
            Learner,
            Pending,
            Leaderless,
            Stopped,
            Dead,
        ] {
            assert!(marks.contains(&mark), "no run showed {mark:?}");
        }
        for health in [Health::Healthy, Health::Degraded, Health::Unavailable] {
            assert!(healths.contains(&health), "no run was {health:?}");
        }
    }
}
