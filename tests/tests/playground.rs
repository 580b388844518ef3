//! The playground: its suggestions lead to the bug and to the cures, and its picture and verdict
//! agree with the simulation after any offered actions.

use scenario::{Outcome, Run, Saved, Target, library, parse};
use sim::disk::DiskUsage;
use sim::fault::{Fault, Node};
use sim::health::{HealthIssue, Scope};
use sim::ids::{MINUTE, SECOND};
use sim::prng::Prng;
use sim::region::{Peer, PeerRole};
use sim::{Cluster, DeadReason, EventKind, RegionId, StoreId};
use view::guide::{
    Allowed, Awaited, Bar, Choice, Health, Kind, Sentence, Suggestion, Verdict, continues, fitting,
};
use view::picture::{Detail, Focus, Mark, Picture, Size, compose};
use view::state::cluster_view::Standing;
use view::why::WhyGraph;
use view::{ClusterView, EntityRef, Lang, Projector};

/// A run with the views that the screen would show.
struct Visit {
    run: Run,
    projectors: Vec<Projector>,
    views: Vec<ClusterView>,
}

impl Visit {
    fn of(id: &str) -> Visit {
        let saved = Saved::opening(library::load(id).expect("it is in the library"));
        let run = Run::replay(saved.scenario, &saved.record).expect("it can be run");
        let mut visit = Visit { run, projectors: vec![Projector::default(); 2], views: Vec::new() };
        visit.wait(0);
        visit
    }

    fn wait(&mut self, ms: u64) {
        self.run.advance(self.run.now().after(ms));
        let worlds = self.projectors.iter_mut().zip(self.run.worlds());
        self.views = worlds.map(|(projector, world)| projector.project(&world.cluster)).collect();
    }

    fn cluster(&self, world: usize) -> &Cluster {
        &self.run.worlds()[world].cluster
    }

    fn enter(&mut self, line: &str) {
        self.run.issue(parse(line).expect("it can be read"), Target::All);
        self.run.finish_script();
        self.wait(0);
    }

    /// Returns whether every command was accepted.
    fn choose(&mut self, choice: &Choice) -> bool {
        let before = self.run.issued().len();
        for request in &choice.requests {
            assert_eq!(parse(&request.to_string()).as_ref(), Ok(request), "links hold the text");
            self.run.issue(request.clone(), choice.only.map_or(Target::All, Target::One));
            self.run.finish_script();
        }
        assert!(choice.requests.is_sorted_by(continues), "{}: not one undo", choice.label);
        self.wait(0);
        let mut outcomes = self.run.issued()[before..].iter().flat_map(|it| &it.outcomes);
        !outcomes.any(|outcome| matches!(outcome, Some(Outcome::Refused(_))))
    }

    /// Waits for the next suggestion. `None` when nothing is left.
    fn suggestion(&mut self) -> Option<Choice> {
        for _ in 0..300 {
            let awaited = self.views.iter().enumerate();
            let mut awaited =
                awaited.flat_map(|(at, it)| Awaited::all(self.cluster(at), it, &Verdict::of(it)));
            let is_busy = awaited.any(|awaited| !awaited.is_long());
            match Suggestion::of(&Vec::from_iter(&self.views), Allowed::ALL, is_busy, Lang::En) {
                Suggestion::Do(choice) => return Some(choice),
                Suggestion::StartOver => return None,
                Suggestion::Watch => self.wait(SECOND),
            }
        }
        panic!("nothing is suggested: {:?}\n{}", self.verdicts(), self.lines());
    }

    fn follow(&mut self) -> Option<String> {
        let choice = self.suggestion()?;
        assert!(self.choose(&choice), "refused: {}\n{}", choice.label, self.lines());
        Some(choice.label)
    }

    fn verdicts(&self) -> Vec<String> {
        let verdicts = self.views.iter().map(Verdict::of);
        verdicts.map(|it| format!("{}: {}", it.health.name(), it.finding(Lang::En))).collect()
    }

    fn sentence(&self, world: usize) -> String {
        let events = self.cluster(world).events();
        let Sentence { text, why } = Sentence::of(&self.views[world], events, Lang::En);
        let is_answered = why.is_none_or(|why| why.answer(events).is_some());
        assert!(is_answered, "no answer to {why:?} after {}", self.lines());
        text
    }

    fn lines(&self) -> String {
        let lines = self.run.issued().iter().map(|it| format!("{} {}", it.at.0, it.request));
        Vec::from_iter(lines).join("; ")
    }
}

const HEALTHY: &str = "healthy: every Region has all its replicas";
const BLOCKED: &str = "degraded: dead learners block TiFlash for stock";
const ONE_COPY: &str = "degraded: only 1 of 3 TiKV replicas left";

#[test]
fn three_suggestions_show_the_bug_beside_the_fix_at_any_pace() {
    for pause in [0, 333, 1_900, 7_050, 25_000, 2 * MINUTE, 11 * MINUTE, 31 * MINUTE] {
        let mut visit = Visit::of(library::PLAYGROUND);
        assert_eq!(visit.verdicts(), [HEALTHY; 2]);
        for label in ["Fail zone dc1", "Run unsafe recovery", "Set TiFlash replicas again"] {
            visit.suggestion();
            visit.wait(pause);
            assert_eq!(visit.follow().as_deref(), Some(label), "pause {pause}");
        }
        visit.suggestion();
        visit.wait(10 * SECOND);
        assert_eq!(visit.verdicts(), [BLOCKED, ONE_COPY], "pause {pause}");
        assert!(visit.sentence(0).contains("still listed on store 503"), "{}", visit.sentence(0));
        assert!(visit.sentence(1).ends_with("TiFlash is back."), "{}", visit.sentence(1));
        let lost = |world: usize| Verdict::of(&visit.views[world]).lost_writes;
        assert!(0 < lost(0) && lost(0) == lost(1), "pause {pause}");
    }
}

#[test]
fn an_election_is_traced_to_the_failure_of_the_previous_leader() {
    for line in ["stop store 1", "restart store 1", "pause store 1", "cut 1 2,5,502,503,pd"] {
        let mut visit = Visit::of(library::PLAYGROUND);
        let before = visit.cluster(0).events().len();
        visit.enter(line);
        let is_elected = (0..120).any(|_| {
            visit.wait(SECOND / 2);
            visit.sentence(0).contains("won the election")
        });
        assert!(is_elected, "{line}");
        let events = visit.cluster(0).events();
        let why = Sentence::of(&visit.views[0], events, Lang::En).why;
        let election = why.and_then(|why| why.answer(events)).expect("it has an answer");
        let root = WhyGraph::of(events, election).chain(events).pop().expect("it has a root");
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
    assert_eq!(visit.verdicts(), [BLOCKED, "degraded: only 1 TiFlash store for 2 replicas"]);
    visit.follow();
    let mut seen = Vec::new();
    for _ in 0..120 {
        seen.push(visit.verdicts());
        visit.wait(SECOND / 2);
    }
    seen.dedup();
    let is_coming = |world: usize| seen.iter().any(|both| both[world].contains("on its way"));
    assert!(!is_coming(0) && is_coming(1), "{seen:?}");
}

fn at_the_bug() -> Visit {
    let mut visit = Visit::of(library::PLAYGROUND);
    (0..3).for_each(|_| drop(visit.follow()));
    visit.suggestion();
    visit
}

#[test]
fn further_suggestions_show_the_lookup_loop_and_the_cures() {
    let mut visit = at_the_bug();
    for (label, verdict, sentence) in [
        ("Add 2 TiKV stores", BLOCKED, "still listed"),
        ("As in the incident: lose PD's records", BLOCKED, "logs an error each time"),
        ("Remove the dead learners", "cannot look up store 502", "until it is restarted"),
        ("Restart", HEALTHY, "no store is looking one up"),
    ] {
        let followed = visit.follow().unwrap_or_default();
        assert!(followed.starts_with(label), "{followed}, not {label}");
        visit.suggestion();
        visit.wait(MINUTE);
        let verdicts = visit.verdicts();
        assert!(verdicts[0].ends_with(verdict) && verdicts[1] == HEALTHY, "{label}: {verdicts:?}");
        assert!(visit.sentence(0).contains(sentence), "{label}: {}", visit.sentence(0));
    }
    assert_eq!(visit.suggestion(), None);
}

#[test]
fn both_releases_look_up_a_listed_member_and_one_logs_less() {
    let mut visit = at_the_bug();
    let menu = fitting(&visit.views[0], Some(EntityRef::Pd), Allowed::ALL, Lang::En);
    assert!(visit.choose(menu.last().expect("PD can lose its records")));
    visit.wait(5 * MINUTE);
    assert!(visit.sentence(0).contains("logs an error each time"), "{}", visit.sentence(0));
    assert!(visit.sentence(1).contains("warns only once a minute"), "{}", visit.sentence(1));
    let logged = |at: usize| visit.views[at].matrix.arcs.iter().map(|it| it.logged).sum::<u64>();
    assert!(5 * logged(1) < logged(0), "{} and {}", logged(0), logged(1));
}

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
        let size = Size { width: 1_200, height: 700 };
        let pictures = compose(&[(&visit.views[0], &Detail::default())], &Focus::default(), size);
        pictures[0].blocks.iter().any(|block| block.is_tiflash_silent)
    };
    visit.enter("stop store 502");
    visit.wait(30 * SECOND);
    assert!(!is_silent(&visit));
    visit.enter("stop store 503");
    visit.wait(30 * SECOND);
    assert!(is_silent(&visit));
    assert!(
        visit.verdicts()[0].contains("replicas are on stopped stores"),
        "{:?}",
        visit.verdicts()
    );
}

#[test]
fn menus_begin_with_the_actions_that_the_cures_name() {
    let visit = at_the_bug();
    let lines = |entity| {
        let menu = fitting(&visit.views[0], Some(entity), Allowed::ALL, Lang::En);
        Vec::from_iter(menu.iter().map(|choice| choice.requests[0].to_string()))
    };
    assert_eq!(lines(EntityRef::Store(StoreId(5)))[..2], ["stop store 5", "restart store 5"]);
    let cross = EntityRef::Peer(RegionId(70), StoreId(503));
    assert_eq!(lines(cross)[0], "pd-ctl operator add remove-peer 70 503");
    let limited = offers(&visit.views[0], Allowed::parse("write, nonsense")).concat();
    assert!(!limited.is_empty() && limited.iter().all(|choice| choice.kind == Kind::Write));
}

/// What the bar, PD, the stores, the tables and the peers offer, as one list each.
fn offers(view: &ClusterView, allowed: Allowed) -> Vec<Vec<Choice>> {
    let menu = |entity| fitting(view, Some(entity), allowed, Lang::En);
    let buttons = Bar::of(&[view], allowed, false, Lang::En).buttons.into_iter();
    let peers = view.matrix.rows.iter().flat_map(|row| {
        view.matrix.members(row).map(|(_, lane)| EntityRef::Peer(row.region, lane.store))
    });
    vec![
        buttons.flat_map(|it| it.choices(view, None, allowed, Lang::En)).flatten().collect(),
        menu(EntityRef::Pd),
        view.matrix.lanes.iter().flat_map(|lane| menu(EntityRef::Store(lane.store))).collect(),
        view.tables.iter().flat_map(|table| menu(EntityRef::Table(table.id))).collect(),
        peers.flat_map(menu).collect(),
    ]
}

#[test]
fn marks_and_verdicts_equal_the_simulation_after_random_actions() {
    let (mut marks, mut healths) = (Vec::new(), Vec::new());
    for seed in 0..24 {
        let (mut visit, mut random) = (Visit::of(library::PLAYGROUND), Prng::new(seed));
        for _ in 0..12 {
            let views = Vec::from_iter(&visit.views);
            let offered = match Suggestion::of(&views, Allowed::ALL, false, Lang::En) {
                Suggestion::Do(choice) if random.once_in(2) => vec![choice],
                Suggestion::Do(_) | Suggestion::Watch | Suggestion::StartOver => {
                    random.one_of(&offers(views[0], Allowed::ALL))
                }
            };
            if !offered.is_empty() {
                visit.choose(&random.one_of(&offered));
            }
            for longest in [0, 2 * SECOND, 20 * SECOND, MINUTE] {
                visit.wait(random.between(0, longest));
                let (detail, context) = (Detail::default(), visit.lines());
                let clusters = Vec::from_iter(visit.views.iter().map(|view| (view, &detail)));
                let size = Size { width: 1_600, height: random.one_of(&[420, 1_200]) };
                for (at, picture) in compose(&clusters, &Focus::default(), size).iter().enumerate()
                {
                    let verdict = Verdict::of(&visit.views[at]);
                    check_picture(picture, visit.cluster(at), &context);
                    check_verdict(&verdict, visit.cluster(at), &context);
                    visit.sentence(at);
                    marks.extend(picture.rows().flat_map(|row| &row.members).map(|it| it.mark));
                    healths.push(verdict.health);
                }
            }
        }
    }
    use Mark::{Dead, Empty, Follower, ForceLeader, Leader, Leaderless, Learner, Stopped};
    for mark in [Leader, ForceLeader, Follower, Learner, Empty, Leaderless, Stopped, Dead] {
        assert!(marks.contains(&mark), "no run showed {mark:?}");
    }
    for health in [Health::Healthy, Health::Degraded, Health::Unavailable] {
        assert!(healths.contains(&health), "no run was {health:?}");
    }
}

fn check_picture(picture: &Picture, cluster: &Cluster, context: &str) {
    assert_eq!(picture.columns.len(), cluster.stores().count(), "{context}");
    for (at, column) in picture.columns.iter().enumerate() {
        let store = cluster.store(column.stores[0]).expect("a column is a store");
        let status = cluster.pd().stores().get(&store.id()).map(|it| it.status(cluster.now()));
        assert_eq!(column.is_running, store.is_running(), "{context}");
        assert_eq!(column.standing, status.map_or(Standing::Unknown, Standing::Known), "{context}");
        for row in picture.rows() {
            let drawn = row.members.iter().find(|member| member.column == at);
            let real = Vec::from_iter(row.regions.iter().map(|id| mark(cluster, *id, store.id())));
            let leads = real.iter().filter(|mark| **mark == Some(Mark::Leader)).count();
            for mark in &real {
                let mark = mark.map(|it| if leads < real.len() { it.without_leader() } else { it });
                let place = (&row.regions, store.id());
                assert_eq!(drawn.map(|member| member.mark), mark, "{place:?}: {context}");
            }
        }
    }
    let is_drawn = |id| picture.rows().any(|row| row.regions.contains(&id));
    let hidden = cluster.region_ids().filter(|id| !is_drawn(*id)).count();
    assert!(hidden <= picture.rest.map_or(0, |rest| rest.regions), "{context}");
}

/// The mark that a peer should have, read from the stores and PD without the crate `view`.
fn mark(cluster: &Cluster, id: RegionId, store: StoreId) -> Option<Mark> {
    let (info, machine) = (cluster.pd().region(id), cluster.store(store)?);
    let region = cluster.newest_region(id).or(info.map(|info| &info.region))?;
    let Some(member) = region.peer_on(store) else { return machine.peer(id).map(|_| Mark::Stray) };
    let leader = cluster.leader_of(id);
    if let Some(leader) = leader.filter(|leader| leader.store() == store) {
        return Some(leader.force_leader().map_or(Mark::Leader, |_| Mark::ForceLeader));
    }
    let has_data = machine.peer(id).map(|peer| peer.is_initialized());
    let is_down = info.is_some_and(|it| it.down_peers.iter().any(|(peer, _)| peer.id == member.id));
    Some(match (cluster.dead_reason(id, member), member.role) {
        (Some(DeadReason::StoreStopped), _) => Mark::Stopped,
        (Some(_), _) => Mark::Dead,
        _ if has_data.is_none() && machine.tombstone_of(id) == Some(member.id) => Mark::Dead,
        _ if is_down && has_data != Some(false) => Mark::Down,
        _ if has_data != Some(true) || info.is_some_and(|it| it.is_pending(member.id)) => {
            if member.role == PeerRole::Learner { Mark::Empty } else { Mark::Behind }
        }
        (_, PeerRole::Learner) => Mark::Learner,
        _ if leader.is_none() => Mark::Leaderless,
        (_, PeerRole::Voter) => Mark::Follower,
        (_, PeerRole::IncomingVoter | PeerRole::DemotingVoter) => Mark::Joint,
    })
}

/// Whether a Region's leader can reach a majority of the old and of the new voters.
fn can_commit(cluster: &Cluster, id: RegionId) -> bool {
    let Some(leader) = cluster.leader_of(id).filter(|it| it.force_leader().is_none()) else {
        return false;
    };
    let is_cut = |a: Node, b: Node| {
        cluster.faults().iter().any(|fault| {
            matches!(fault, Fault::Cut(links) if links.from.contains(&a) && links.to.contains(&b))
        })
    };
    let answers = |peer: &&Peer| {
        let (a, b) = (leader.store().into(), peer.store.into());
        cluster.store(peer.store).is_some_and(|store| store.peer(id).is_some())
            && cluster.disk(peer.store).is_some_and(|disk| disk.usage() == DiskUsage::Normal)
            && !is_cut(a, b)
            && !is_cut(b, a)
    };
    [PeerRole::IncomingVoter, PeerRole::DemotingVoter].into_iter().all(|joint| {
        let peers = leader.region().peers.iter();
        let voters = peers.filter(|peer| [PeerRole::Voter, joint].contains(&peer.role));
        voters.clone().count() < 2 * voters.filter(answers).count()
    })
}

fn check_verdict(verdict: &Verdict, cluster: &Cluster, context: &str) {
    let tables = cluster.tidb().tables();
    let mut issues = Vec::from_iter(tables.flat_map(|it| cluster.health_of(Scope::Table(it.id))));
    let is_out = cluster.leaderless().next().is_some()
        || !cluster.region_ids().all(|id| can_commit(cluster, id))
        || cluster.region_ids().next().is_none()
        || issues.contains(&HealthIssue::RowsWithoutRegion);
    assert_eq!(verdict.health == Health::Unavailable, is_out, "{verdict:?}: {context}");
    assert_eq!(verdict.lost_writes, cluster.client_stats().lost(), "{context}");
    // Routine scheduling speaks against a change of replicas, but not against the cluster's health.
    issues.retain(|issue| {
        !matches!(issue, HealthIssue::OperatorUnderWay { .. } | HealthIssue::Disagreement { .. })
    });
    let is_harmed = !issues.is_empty()
        || !cluster.dead_peers().is_empty()
        || !cluster.orphaned_resolve_loops().is_empty()
        || cluster.tidb().tables().any(|table| table.awaits_tiflash());
    assert!(!is_harmed || verdict.health != Health::Healthy, "{issues:?}: {context}");
}
