//! The picture's labels say what is so, and only PD's bar says what PD believes.

use figure::drawing::{Color, ControlRole, Drawing, Movement, Shape, TOKENS_CSS};
use scenario::{Run, SavedRun, library};
use sim::ids::{MINUTE, SECOND};
use sim::message::GetStoreError;
use sim::{Cluster, RegionId, StoreId};
use tests::console;
use view::guide::{AllowedActions, BarButton, QuickAction, top_actions};
use view::judgement::ReplicaState;
use view::picture::{
    ClickTarget, FaultBadge, PanelInput, Picture, PictureFocus, RaftDetail, Row, Size, compose,
};
use view::scene::{Layer, Scene, ZoomLevel};
use view::state::timeline::{StretchKind, Timeline};
use view::state::write_bars::write_bars;
use view::state::write_counts::WriteCounts;
use view::{ClusterView, EntityRef, Lang, Projector};

pub(super) const DESKTOP: Size = Size::new(1_345, 579);
pub(super) const STOCK: RegionId = RegionId(60);
pub(super) const CLOSE: ZoomLevel = ZoomLevel::Region(STOCK);
pub(super) const BOTH_DISTANCES: [ZoomLevel; 2] = [CLOSE, ZoomLevel::Cluster];

/// The front page's cluster, in the release with the bug. TiKV 1 leads Region 60, and TiKV 5 is
/// behind a slow link.
pub(super) struct Play {
    run: Run,
    projector: Projector,
    pub(super) view: ClusterView,
}

impl Play {
    pub(super) fn after(lines: &str) -> Play {
        let scenario = library::load("tour-replica").expect("it is in the library");
        let saved = SavedRun::at_start(scenario::Scenario { steps: Vec::new(), ..scenario });
        let run = Run::replay(saved.scenario, &saved.record).expect("it can be run");
        let mut projector = Projector::default();
        let view = projector.project(&run.clusters()[0].cluster);
        let mut play = Play { run, projector, view };
        play.enter("load shop.stock 1/s; wait 5s; delay 1,2 5 2s; wait 19500ms");
        play.enter(lines);
        play
    }

    /// The cluster of tikv#18440 instead, with eight stores and thirty Regions.
    pub(super) fn with_eight_stores() -> Play {
        let scenario = library::load("tikv-18440").expect("it is in the library");
        let run =
            Run::from_releases(scenario, &[sim::Release::V8_5_2], None).expect("it can be run");
        let mut projector = Projector::default();
        let view = projector.project(&run.clusters()[0].cluster);
        let mut play = Play { run, projector, view };
        play.wait(SECOND);
        play
    }

    pub(super) fn cluster(&self) -> &Cluster {
        &self.run.clusters()[0].cluster
    }

    pub(super) fn enter(&mut self, lines: &str) {
        console::enter(&mut self.run, lines);
        self.wait(0);
    }

    fn choose(&mut self, action: &QuickAction) {
        for request in &action.requests {
            self.enter(&request.to_string());
        }
    }

    pub(super) fn wait(&mut self, ms: u64) {
        self.run.advance(self.run.now().after(ms));
        self.view = self.projector.project(&self.run.clusters()[0].cluster);
    }

    pub(super) fn wait_for_event(&mut self, limit: sim::Millis) {
        self.run.advance_to_event(limit);
        self.wait(0);
    }

    pub(super) fn picture(&self, scene: &Scene, size: Size) -> Picture {
        let detail = RaftDetail::from_cluster(self.cluster(), &self.view, scene);
        let input = PanelInput { cluster: 0, view: &self.view, detail: &detail, heading: None };
        compose(&[input], scene, &PictureFocus::default(), size)
    }

    pub(super) fn drawing(&self, zoom: ZoomLevel) -> Drawing {
        let drawing =
            Drawing::from_picture(&self.picture(&Scene::with_zoom(zoom), DESKTOP), Lang::En);
        assert_eq!(tests::drawing::faults(&drawing, DESKTOP), [""; 0]);
        drawing
    }

    /// All texts of the picture, separated by ` | `.
    pub(super) fn texts(&self, zoom: ZoomLevel) -> String {
        self.drawing(zoom).texts().collect::<Vec<_>>().join(" | ")
    }

    /// The states of all replicas of all Regions.
    pub(super) fn states(&self) -> Vec<ReplicaState> {
        let picture = self.picture(&Scene::default(), Size::new(1_345, 1_200));
        assert_eq!(picture.panels[0].hidden_regions, None);
        picture.panels[0].rows().flat_map(|row| &row.members).map(|member| member.state).collect()
    }

    /// The number of blocks that a TiKV store's stack of Region 60 has, without the missing ones.
    pub(super) fn blocks_on(&self, store: u64) -> usize {
        let drawing = self.drawing(CLOSE);
        let target = ClickTarget::Entity(EntityRef::Peer(STOCK, StoreId(store)));
        let replica = drawing.controls.iter().find(|control| control.target == target);
        let card = replica.expect("the store has a replica").area;
        let blocks = drawing.items.iter().filter(|item| {
            let Shape::Box(area, _) = item.shape else { return false };
            area.overlaps(card)
                && item.colors().any(|color| [Color::Kv, Color::KvTint].contains(&color))
        });
        blocks.count()
    }

    fn tiflash_menu(&self) -> Vec<QuickAction> {
        let menu = BarButton::Tiflash.actions(&self.view, None, AllowedActions::ALL, Lang::En);
        menu.expect("the cluster has TiFlash stores")
    }

    fn choose_tiflash(&mut self, label: &str) {
        let menu = self.tiflash_menu();
        let action = menu.iter().find(|action| action.label == label);
        self.choose(action.unwrap_or_else(|| panic!("no “{label}” in {menu:?}")));
    }

    fn tiflash_counts(&self) -> Vec<u64> {
        self.view.tables.iter().map(|table| table.replica_count).collect()
    }
}

#[test]
fn a_routine_change_has_no_dead_replica_and_keeps_its_majority() {
    let new_store = "add store 6 tikv zone dc1; wait 1s";
    for (before, operator) in [
        ("", "split-region 60 --policy=scan"),
        ("", "merge-region 30 40"),
        (new_store, "add-peer 60 6"),
        (new_store, "transfer-peer 60 2 6"),
        ("", "remove-peer 60 2"),
    ] {
        let mut play = Play::after(before);
        let epochs =
            |play: &Play| play.view.matrix.rows.iter().map(|row| row.configuration.epoch).collect();
        let epochs_before: Vec<_> = epochs(&play);
        play.enter(&format!("pd-ctl operator add {operator}"));

        let mut events = 0;
        for _ in 0..20 * SECOND {
            play.run.advance(play.run.now().after(1));
            if play.cluster().events().len() == events {
                continue;
            }
            events = play.cluster().events().len();
            play.wait(0);
            let place = format!("{operator} at {:?}", play.view.at);
            assert!(!play.states().contains(&ReplicaState::Dead), "{place}");
            assert_eq!(play.view.totals.dead_peers, 0, "{place}");
            for code in [sim::health::Code::NoMajority, sim::health::Code::DeadPeer] {
                assert_eq!(play.view.findings.get(code), None, "{place}");
            }
        }
        assert_ne!(epochs(&play), epochs_before, "{operator} has changed nothing");
    }
}

#[test]
fn a_running_replica_is_not_dead_because_pd_has_lost_its_records() {
    let mut play = Play::after("");
    let menu = top_actions(&play.view, Some(EntityRef::Pd), AllowedActions::ALL, Lang::En);
    let mut action = menu.last().expect("PD can lose its records").clone();
    // Leave out the restart of the stores, with which they register again.
    action.requests.pop();
    play.choose(&action);
    assert!(play.view.matrix.stores.iter().all(|store| store.is_gone() && !store.is_stopped()));
    assert!(!play.states().contains(&ReplicaState::Dead), "{:?}", play.states());
}

#[test]
fn lost_writes_leave_a_gap_until_new_writes_come() {
    let mut play = Play::after("stop store 1,2,502; wait 30s");
    assert_eq!(play.blocks_on(5), 4);
    play.enter("load shop.stock 0/s; pd-ctl unsafe remove-failed-stores 1,2,502");
    let acknowledged = play.cluster().client_stats().acknowledged_writes();
    let new_writes =
        |play: &Play| play.cluster().client_stats().acknowledged_writes() - acknowledged;

    let mut forced_moments = 0;
    while play.view.is_recovering() && new_writes(&play) == 0 {
        let texts = play.texts(CLOSE);
        assert_eq!(play.blocks_on(5), 4, "{texts}");
        if texts.contains("Force leader") {
            forced_moments += 1;
            assert!(!texts.contains("behind"), "{texts}");
        }
        play.wait(SECOND / 2);
    }
    assert!(forced_moments > 0);
    assert_eq!(play.view.totals.lost_writes, 2);

    play.enter("load shop.stock 1/s; wait 2m");
    assert!(new_writes(&play) >= 2);
    assert_eq!(play.blocks_on(5), 6);
}

#[test]
fn a_replica_that_its_leader_cannot_reach_is_falling_behind() {
    for fault in ["cut 1 2,5,502,503,pd", "cut 2 1,5,502,503,pd", "cut 502 1,2,5", "pause store 2"]
    {
        let mut play = Play::after(fault);
        play.wait(40 * SECOND);
        for _ in 0..20 {
            let texts = play.texts(CLOSE);
            assert!(texts.contains(" behind"), "{fault}: {texts}");
            assert!(!texts.contains("catching up"), "{fault}: {texts}");
            play.wait(10 * SECOND);
        }
    }
}

#[test]
fn analytics_fail_while_every_tiflash_replica_is_cut_off() {
    let play = Play::after("cut 502,503 1,2,5; wait 5s");
    assert!(play.texts(CLOSE).contains("Analytics fail"));
    assert!(play.texts(ZoomLevel::Cluster).contains("TiFlash fails"));
}

#[test]
fn the_leader_takes_no_writes_without_pd() {
    let texts = Play::after("stop pd; wait 5s").texts(CLOSE);
    assert!(texts.contains("Writes fail") && !texts.contains("takes the writes"), "{texts}");
}

#[test]
fn the_bar_of_pd_says_what_it_still_thinks_after_a_failure_and_after_a_repair() {
    let isolate = "cut 2 1,5,502,503,pd";
    for (lines, belief) in [
        ("stop store 2".to_owned(), "Up"),
        ("pause store 2".to_owned(), "Up"),
        (isolate.to_owned(), "Up"),
        (format!("{isolate}; wait 1m; heal"), "Disconnected"),
        (format!("{isolate}; wait 31m; heal"), "Down"),
        ("fill disk of 2 to 100%; wait 15s; fill disk of 2 to 0%".to_owned(), "low space"),
    ] {
        let mut play = Play::after(&lines);
        for zoom in BOTH_DISTANCES {
            let texts = play.texts(zoom);
            let label = match belief {
                "Disconnected" if zoom == CLOSE => "No report to PD yet".to_owned(),
                "Disconnected" => "PD shows it as Disconnected until it reports".to_owned(),
                "Up" | "Down" => format!(" is {belief}"),
                _ => format!("PD still thinks: {belief}"),
            };
            assert!(texts.contains(&label), "{lines}: {texts}");
            assert!(!texts.contains("All stores are Up"), "{lines}: {texts}");
            assert!(!texts.contains("in PD") && !texts.contains("| low space"), "{lines}: {texts}");
        }
        play.wait(2 * MINUTE);
        for zoom in BOTH_DISTANCES {
            assert!(!play.texts(zoom).contains("thinks"), "{lines}: {}", play.texts(zoom));
        }
    }
}

#[test]
fn a_table_with_one_of_two_tiflash_copies_counts_them() {
    let play = Play::after("stop store 503; wait 32m");
    for zoom in BOTH_DISTANCES {
        let texts = play.texts(zoom);
        assert!(texts.contains("1 of 2") && !texts.contains("50%"), "{texts}");
    }
}

#[test]
fn the_picture_says_which_table_a_region_belongs_to_and_which_rows_are_indexes() {
    let play = Play::after("");
    assert!(play.texts(CLOSE).contains("Region 60 | of table “stock”"), "{}", play.texts(CLOSE));
    // The table `orders` has an index too, but no TiFlash replica.
    let texts = play.texts(ZoomLevel::Cluster);
    assert_eq!(texts.matches("Indexes stay on TiKV").count(), 1, "{texts}");
}

#[test]
fn a_store_that_is_cut_off_has_no_further_badge_for_its_links() {
    let play = Play::after("cut 5 1,2,502,503,pd; wait 1m");
    for zoom in BOTH_DISTANCES {
        let picture = play.picture(&Scene::with_zoom(zoom), DESKTOP);
        let mut cards = picture.panels[0].columns.iter();
        let card = cards.find(|card| card.stores == [StoreId(5)]).expect("it has a card");
        assert_eq!(card.badges, [FaultBadge::CutOff]);
    }
}

#[test]
fn a_hollow_block_is_labeled_steadily_while_commits_need_the_slow_link() {
    let mut play = Play::after("stop store 2; wait 30s");
    for _ in 0..10 {
        play.wait(170);
        assert!(play.texts(CLOSE).contains("uncommitted"), "{}", play.texts(CLOSE));
    }
    assert!(Play::after("").texts(CLOSE).contains("is one write"));
}

#[test]
fn a_stack_keeps_its_blocks_while_the_clock_outruns_their_dots() {
    let play = Play::after("");
    let scene = Scene::with_zoom(CLOSE);
    let mut detail = RaftDetail::from_cluster(play.cluster(), &play.view, &scene);
    detail.hide_entries_in_flight(STOCK, &[(StoreId(2), 7)]);
    let input = PanelInput { cluster: 0, view: &play.view, detail: &detail, heading: None };
    let picture = compose(&[input], &scene, &PictureFocus::default(), DESKTOP);
    let mut members = picture.panels[0].rows().flat_map(|row| &row.members);
    let follower = members.find(|member| member.store == StoreId(2)).expect("it has a replica");
    let log = follower.log.expect("it runs");
    assert!(log.last_index > 20);
    assert_eq!(log.drawn_index, log.last_index - 2);
}

#[test]
fn a_replica_that_answers_again_is_not_down() {
    let mut play = Play::after("load shop.stock 0/s; stop store 502; wait 12m; start store 502");
    play.wait(5 * SECOND);
    let in_pd = play.cluster().pd().region(STOCK).expect("PD knows the Region");
    assert!(!in_pd.down_peers.is_empty(), "PD has heard of it already, so this tests nothing");
    assert!(!play.states().contains(&ReplicaState::Down));
    let texts = play.texts(ZoomLevel::Cluster);
    assert!(texts.contains("PD still thinks: replica down"), "{texts}");
}

#[test]
fn a_repaired_store_has_no_replica_that_is_down_while_its_leaders_find_it() {
    for lines in ["stop store 5; wait 31m; start store 5", "cut 5 1,2,502,503,pd; wait 31m; heal"] {
        let mut play = Play::after(lines);
        for _ in 0..180 {
            assert!(!play.states().contains(&ReplicaState::Down), "{lines}: {:?}", play.view.at);
            play.wait(SECOND);
        }
    }
    let still_cut = Play::after("cut 5 1,2; wait 15m; restart store 5; wait 5s");
    assert!(still_cut.states().contains(&ReplicaState::Down));
}

#[test]
fn the_legend_keeps_its_words_while_internal_entries_pass() {
    let mut play = Play::after("pd-ctl operator add transfer-leader 60 2");
    let mut with_raft = Scene::with_zoom(CLOSE);
    with_raft.layers = with_raft.layers.with(Layer::Raft, true);
    for _ in 0..120 {
        play.wait(SECOND);
        assert!(play.texts(CLOSE).contains("is one write"), "{}", play.texts(CLOSE));
        let drawing = Drawing::from_picture(&play.picture(&with_raft, DESKTOP), Lang::En);
        assert!(drawing.texts().any(|text| text == "is a log entry"));
    }
}

#[test]
fn only_tiflash_replicas_are_diamonds() {
    let play = Play::after(
        "stop store 1,2; wait 30s; pd-ctl unsafe remove-failed-stores 1,2; \
         wait until recovery finished for at most 5m",
    );
    let picture = play.picture(&Scene::default(), DESKTOP);
    let members = || picture.panels[0].rows().flat_map(|row| &row.members);
    let on_tiflash = members().filter(|member| member.store.0 > 500).count();
    assert!(members().filter(|member| member.is_learner).count() > on_tiflash);

    let drawing = Drawing::from_picture(&picture, Lang::En);
    let diamonds =
        drawing.items.iter().filter(|item| format!("{:?}", item.shape).contains("Diamond"));
    assert_eq!(diamonds.count(), on_tiflash);
}

#[test]
fn a_status_does_not_run_into_the_number_of_a_region() {
    let play = Play::after("ALTER TABLE shop.orders SET TIFLASH REPLICA 1");
    let mut close_pairs = 0;
    for width in (360..1_400).step_by(40) {
        let picture = play.picture(&Scene::default(), Size::new(width, 579));
        let drawing = Drawing::from_picture(&picture, Lang::En);
        let texts = drawing.items.iter().filter_map(|item| match &item.shape {
            Shape::Text(text) => Some(text),
            Shape::Box(..) | Shape::Glyph(..) | Shape::Curve(_) | Shape::Tear(_) => None,
        });
        let Some(status) = texts.clone().find(|text| text.content.contains("0%")) else { continue };
        let Some(number) = texts.clone().find(|text| text.content == "30") else { continue };
        let gap = status.area().span.right()..number.area().span.left;
        if gap.end - gap.start < drawing.em {
            close_pairs += 1;
            let has_rule = drawing.items.iter().any(|item| {
                let Shape::Curve(points) = item.shape else { return false };
                points.iter().all(|(x, _)| gap.contains(x))
            });
            assert!(has_rule, "at a width of {width}");
        }
    }
    assert!(close_pairs > 0);
}

#[test]
fn a_tiflash_action_changes_only_the_tables_that_it_names() {
    let mut play = Play::after("");
    play.choose_tiflash("Set 0 TiFlash replicas for stock");
    play.wait(MINUTE);
    play.choose_tiflash("Set 2 TiFlash replicas for stock");
    assert_eq!(play.tiflash_counts(), [0, 2]);

    let orders = EntityRef::Table(play.view.tables[0].id);
    let menu = top_actions(&play.view, Some(orders), AllowedActions::ALL, Lang::En);
    let action = menu.iter().find(|action| action.label == "Set 1 TiFlash replica for orders");
    play.choose(action.expect("the table's menu offers it"));
    play.choose_tiflash("Set TiFlash replicas of orders, stock again");
    assert_eq!(play.tiflash_counts(), [1, 2]);
}

/// The relative luminance of a colour in the light (0) or dark (1) theme, as WCAG defines it.
fn luminance(token: &str, theme: usize, has_more_contrast: bool) -> f64 {
    let prefix = format!("--{token}: ");
    let mut values = TOKENS_CSS.lines().filter_map(|line| line.trim().strip_prefix(&prefix));
    let value = if has_more_contrast { values.next_back() } else { values.next() };
    let colors: Vec<&str> = value.expect(token).split('#').skip(1).collect();
    let hex = colors[theme.min(colors.len() - 1)];
    let channel = |index: usize| {
        let byte = u8::from_str_radix(&hex[2 * index..2 * index + 2], 16).expect(token);
        let share = f64::from(byte) / 255.0;
        if share <= 0.04045 { share / 12.92 } else { ((share + 0.055) / 1.055).powf(2.4) }
    };
    0.2126 * channel(0) + 0.7152 * channel(1) + 0.0722 * channel(2)
}

#[test]
fn a_failed_store_is_darker_than_a_running_one_and_readable_in_every_theme() {
    for (theme, has_more_contrast) in [(0, false), (1, false), (0, true), (1, true)] {
        let level = |token| luminance(token, theme, has_more_contrast) + 0.05;
        let contrast = |a, b| f64::max(level(a) / level(b), level(b) / level(a));
        let place = format!("theme {theme}, more contrast: {has_more_contrast}");
        assert!(level("card") > 1.3 * level("dark"), "store, {place}");
        assert!(level("sunk") > 1.15 * level("dark"), "zone, {place}");
        assert!(contrast("on-dark", "dark") >= 4.5, "{place}");
        assert!(contrast("dim", "paper") >= 3.0, "a failed store's outline, {place}");
        assert!(
            contrast("kv", "kv-tint") >= 4.5 && contrast("flash", "flash-tint") >= 4.5,
            "{place}"
        );
        for text in ["ink", "soft", "kv", "flash", "whole", "warn", "broken"] {
            assert!(contrast(text, "card") >= 4.5, "{text}, {place}");
        }
    }

    // The cards have these colours.
    let drawing = Play::after("stop store 1").drawing(CLOSE);
    for (is_running, color) in [(false, Color::Dark), (false, Color::Dim), (true, Color::Card)] {
        let switch =
            drawing.controls.iter().find(|control| control.role == ControlRole::Switch(is_running));
        let switch = switch.expect("a store is in this state").area;
        assert!(drawing.items.iter().any(|item| {
            let Shape::Box(area, _) = item.shape else { return false };
            let is_card = area.overlaps(switch) && area.band.height > 5.0 * drawing.em;
            is_card && item.colors().any(|used| used == color)
        }));
    }
}

const ISOLATE_2: &str = "cut 2 1,5,502,503,pd";

#[test]
fn each_replica_of_an_isolated_store_is_cut_off_even_after_its_successor_has_failed() {
    let mut play = Play::after(ISOLATE_2);
    play.wait(MINUTE);
    for line in ["", "stop store 1; wait 30s"] {
        play.enter(line);
        let picture = play.picture(&Scene::default(), Size::new(1_345, 1_200));
        let members = picture.panels[0].rows().flat_map(|row| &row.members);
        let on_isolated = members.filter(|member| member.store == StoreId(2));
        let states: Vec<_> = on_isolated.map(|member| member.state).collect();
        assert!(!states.is_empty());
        let is_cut_off = |state: &ReplicaState| {
            matches!(state, ReplicaState::CutOff | ReplicaState::ReplacedLeader)
        };
        assert!(states.iter().all(is_cut_off), "{line}: {states:?}");
    }
}

#[test]
fn a_phone_explains_an_unusual_symbol_in_its_footer() {
    let mut play = Play::after(ISOLATE_2);
    play.wait(MINUTE);
    let phone = Size::new(366, 500);
    let drawing = Drawing::from_picture(&play.picture(&Scene::default(), phone), Lang::En);
    assert_eq!(tests::drawing::faults(&drawing, phone), [""; 0]);
    // The footer has room for one symbol, and a leader's comes first.
    let has_old_leader = play.states().contains(&ReplicaState::ReplacedLeader);
    let label = if has_old_leader { "Thinks it leads" } else { "Cut off" };
    assert!(drawing.texts().any(|text| text == label), "no “{label}”");
}

#[test]
fn a_tiflash_copy_that_is_being_scaled_in_is_not_counted_as_missing() {
    let mut play = Play::after("pd-ctl store delete 502");
    play.wait(2 * MINUTE);
    let texts = play.texts(CLOSE);
    assert!(texts.contains("leaving") && !texts.contains("1 of 2"), "{texts}");
    assert!(texts.contains("No spare TiFlash store"), "{texts}");
}

#[test]
fn a_new_store_does_not_look_empty_once_it_has_replicas() {
    let mut play = Play::after("pd-ctl scheduler remove balance-region-scheduler");
    for region in [30, 40, 30, 40, 60, 60] {
        play.enter(&format!("pd-ctl operator add split-region {region} --policy=scan; wait 20s"));
    }
    play.enter("add store 6 tikv zone dc3; wait 1s");
    play.enter("pd-ctl operator add transfer-peer 80 5 6; wait 30s");
    let picture = play.picture(&Scene::default(), DESKTOP);
    let column = picture.panels[0].columns.iter().find(|column| column.stores == [StoreId(6)]);
    let replicas = column.expect("it has a card").replicas;
    let has_member = |row: &&Row| row.members.iter().any(|member| member.store == StoreId(6));
    let rows = picture.panels[0].rows().filter(has_member);
    assert!(replicas > 0 && picture.panels[0].hidden_regions.is_some());
    assert_eq!(rows.map(|row| row.regions.len()).sum::<usize>(), replicas);
    assert!(play.texts(CLOSE).contains("other"), "{}", play.texts(CLOSE));
}

#[test]
fn no_answer_of_pd_reaches_a_store_that_is_cut_off_from_it() {
    let mut play = Play::after("cut 1 2,5,502,503,pd; wait 40s; stop store 2; wait 25s");
    play.enter("pd-ctl unsafe remove-failed-stores 2");
    let mut scene = Scene::default();
    scene.layers = scene.layers.with(Layer::Caches, true);
    let mut lookups = 0;
    for _ in 0..200 {
        play.wait(SECOND / 2);
        let picture = play.picture(&scene, DESKTOP);
        let panel = &picture.panels[0];
        let Some(lookup) = &panel.lookup else { continue };
        if panel.columns[lookup.column].stores == [StoreId(1)] {
            assert_eq!(lookup.answer, Err(GetStoreError::Unreachable), "{:?}", play.view.at);
            lookups += 1;
        }
    }
    assert!(lookups > 0, "TiKV 1 has never asked for an address");
}

#[test]
fn a_member_that_is_added_while_its_leader_stops_is_not_dead() {
    let mut play = Play::after("add store 6 tikv zone dc3; wait 1s");
    play.enter("pd-ctl operator add add-peer 60 6");
    let is_member = |play: &Play| {
        let row = play.view.matrix.row(STOCK).expect("the Region stays");
        play.view.matrix.members(row).any(|(_, store)| store.id == StoreId(6))
    };
    for _ in 0..10_000 {
        if is_member(&play) {
            break;
        }
        play.wait(1);
    }
    assert!(is_member(&play));

    play.enter("stop store 1; wait 1s");
    let store = play.cluster().store(StoreId(6)).expect("it was added");
    assert!(store.peer(STOCK).is_none(), "the leader's first message has arrived");
    assert!(!play.states().contains(&ReplicaState::Dead));
}

#[test]
fn a_follower_with_a_full_disk_says_that_it_takes_no_new_writes() {
    let play = Play::after("fill disk of 2 to 100%; wait 10s; fill disk of 1 to 100%; wait 10s");
    let texts = play.texts(CLOSE);
    assert_eq!(texts.matches("Follower | takes no new writes").count(), 2, "{texts}");
}

#[test]
fn a_new_leader_is_not_behind_while_it_learns_what_is_committed() {
    let mut play = Play::after("fill disk of 2 to 100%; wait 20s; fill disk of 1 to 100%");
    for _ in 0..100 {
        play.wait(200);
        let texts = play.texts(CLOSE);
        let note = texts.split(" | ").skip_while(|text| *text != "Leader").nth(1);
        assert!(note.is_none_or(|note| !note.contains("behind")), "{texts}");
    }
    assert_eq!(play.cluster().leader_of(STOCK).map(|leader| leader.store()), Some(StoreId(5)));
}

#[test]
fn a_replica_that_is_far_behind_has_a_lower_stack() {
    let play = Play::after("pause store 2; wait 20s");
    assert!(play.blocks_on(2) < play.blocks_on(1));
}

#[test]
fn a_row_of_several_regions_explains_its_count_and_its_leaders() {
    let play = Play::with_eight_stores();
    let picture = play.picture(&Scene::default(), Size::new(932, 474));
    let drawing = Drawing::from_picture(&picture, Lang::En);
    let texts: Vec<_> = drawing.texts().collect();
    assert!(texts.iter().any(|text| text.starts_with("leads ")), "{texts:?}");
    assert!(texts.windows(2).any(|lines| lines == ["5", "Regions"]), "{texts:?}");
}

#[test]
fn the_top_block_says_why_it_is_not_filled() {
    for (lines, missing, uncommitted) in [
        ("", 0, 0),
        ("stop store 2; wait 5s", 0, 1),
        ("fill disk of 2 to 100%; wait 10s", 0, 1),
        ("cut 1 <-> 2,5,502,503; wait 5s", 1, 1),
    ] {
        let texts = Play::after(lines).texts(CLOSE);
        let counts = ["missing", "uncommitted"].map(|word| texts.matches(word).count());
        assert_eq!(counts, [missing, uncommitted], "{lines}: {texts}");
    }
}

#[test]
fn an_entry_of_pd_is_struck_out_only_if_pd_has_removed_it() {
    let before = Play::after("").drawing(CLOSE);
    let is_struck_out = |after: Drawing| {
        let frame = Movement::between(&before, &after).frame(0.5);
        // Halfway, a text that fades is almost gone. One that is struck out is still readable.
        assert!(after.texts().all(|text| text != "502"));
        let mut readable = frame.items.iter().filter(|item| item.opacity > 0.5);
        readable.any(|item| matches!(&item.shape, Shape::Text(text) if text.content == "502"))
    };
    let removal = "pd-ctl config set replica-schedule-limit 0; \
        pd-ctl operator add remove-peer 60 502; wait 10s";
    assert!(is_struck_out(Play::after(removal).drawing(CLOSE)));
    assert!(!is_struck_out(Play::after("stop pd; wait 1s").drawing(CLOSE)));
    assert!(!is_struck_out(Play::after("").drawing(ZoomLevel::Cluster)));
    assert!(!is_struck_out(Play::after("").drawing(ZoomLevel::Region(RegionId(40)))));
}

#[test]
fn a_table_whose_learners_are_complete_is_not_at_0_percent() {
    let mut play = Play::after("ALTER TABLE shop.orders SET TIFLASH REPLICA 1");
    let mut seen = Vec::new();
    for _ in 0..300 {
        let texts = play.texts(ZoomLevel::Cluster).to_lowercase();
        let is_at_zero = texts.contains("0% copied to tiflash") || texts.contains("tiflash 0%");
        seen.push([is_at_zero, texts.contains("not ready")]);
        play.wait(200);
    }
    seen.dedup();
    assert_eq!(seen, [[true, false], [false, true], [false, false]]);
}

#[test]
fn the_timeline_turns_red_if_a_region_looks_well_but_refuses_all_writes_for_long() {
    let view = Play::after("").view;
    for (refusals_per_second, is_red_at_last) in [(1, true), (0, false)] {
        let mut timeline = Timeline::default();
        let has_failed_after = |seconds: u64| {
            let at = view.at.after(seconds * SECOND);
            let counts = WriteCounts { answered: 20, refused: seconds * refusals_per_second };
            let later =
                ClusterView { at, writes_by_region: [(STOCK, counts)].into(), ..view.clone() };
            timeline.record(at, vec![later], StretchKind::Eventful);
            write_bars(&timeline, 0, Some(STOCK)).last().expect("there are bars").has_failed
        };
        assert_eq!([0, 4, 8, 12].map(has_failed_after), [false, false, false, is_red_at_last]);
    }
}

#[test]
fn a_new_region_keeps_its_row_if_its_stores_stop_before_the_split_reaches_the_last() {
    let mut play = Play::after("delay 1,2 5 60s; pd-ctl operator add split-region 30; wait 5s");
    assert_eq!(play.view.matrix.rows.len(), 8);
    play.enter("stop store 1,2; wait 1s");
    assert_eq!(play.view.matrix.rows.len(), 8);
}

#[test]
fn a_split_of_a_table_hides_no_region() {
    let play = Play::after("SPLIT TABLE shop.orders BY (100),(200),(300); wait 30s");
    let picture = play.picture(&Scene::default(), DESKTOP);
    assert_eq!(play.view.matrix.rows.len(), 10);
    assert_eq!(picture.panels[0].rows().count(), 10);
}

#[test]
fn without_pd_the_whole_cluster_is_unavailable_and_not_one_region() {
    let play = Play::after("stop pd; stop store 1; wait 1s; start pd; wait 100ms");
    assert_eq!(play.view.matrix.outages.len(), 2);
    let texts = play.texts(ZoomLevel::Cluster);
    assert!(texts.contains("Cluster | ✕ Unavailable"), "{texts}");
}

#[test]
fn a_deposed_leader_with_a_long_log_has_not_caught_up() {
    let mut play = Play::after("cut 1 <-> 2,5,502,503; wait 40s; heal");
    let leader_term = play.view.matrix.row(STOCK).and_then(|row| row.term);
    let mut looks = 0;
    for _ in 0..50 {
        let peer = play.cluster().store(StoreId(1)).and_then(|store| store.peer(STOCK));
        if peer.map(|peer| peer.term()) < leader_term {
            assert!(!play.texts(CLOSE).contains("caught up"), "{}", play.texts(CLOSE));
            looks += 1;
        }
        play.wait(100);
    }
    assert!(looks > 0);
}

#[test]
fn pd_says_that_its_scheduling_is_halted() {
    let play = Play::after("pd-ctl config set halt-scheduling true");
    for zoom in BOTH_DISTANCES {
        assert!(play.texts(zoom).contains("Scheduling is halted"), "{}", play.texts(zoom));
    }
}

#[test]
fn a_leader_among_full_disks_says_that_it_commits_nothing() {
    let play = Play::after("fill disk of 2 to 100%; fill disk of 5 to 100%; wait 15s");
    let texts = play.texts(CLOSE);
    assert!(texts.contains("Leader | commits no writes"), "{texts}");
}

#[test]
fn the_remark_on_a_leader_transfer_is_about_the_successor() {
    let play = Play::after("pd-ctl operator add transfer-leader 60 5");
    let stores: Vec<_> = play.view.pd.operators.iter().map(|operator| operator.store).collect();
    assert_eq!(stores, [Some(StoreId(5))]);
}

#[test]
fn a_follower_in_an_older_term_has_nothing_unconfirmed_if_the_new_leader_has_its_entries() {
    // TiKV 5 is behind the slow link, and has not heard of the new term yet.
    let play = Play::after("pd-ctl operator add transfer-leader 60 2; wait 100ms");
    let picture = play.picture(&Scene::with_zoom(CLOSE), DESKTOP);
    let members = &picture.panels[0].region_detail.as_ref().expect("a close-up").row.members;
    let log_on = |store| {
        let member = members.iter().find(|member| member.store == StoreId(store));
        member.and_then(|member| member.log).expect("the store has a log")
    };
    assert!(log_on(5).term < log_on(2).term);
    assert!(log_on(5).commit_index < log_on(5).last_index);
    assert_eq!(log_on(5).own_uncommitted, 0);
}

#[test]
fn the_count_of_unavailable_regions_does_not_change_ahead_of_the_rows() {
    let mut play = Play::after("stop store 5");
    let count = play.view.matrix.outages.len();
    let before = play.drawing(ZoomLevel::Cluster);
    play.enter("stop store 1");
    assert_ne!(play.view.matrix.outages.len(), count);
    let frame = Movement::between(&before, &play.drawing(ZoomLevel::Cluster)).frame(0.0);
    assert!(frame.texts().any(|text| text == format!("{count} Regions")));
}
