//! Seeded plays in the lab: steps of incidents, actions, selections, questions, the timeline, and
//! commands for one release. After each move, every part of the screen has to carry the focus's
//! subject, clusters and moment, or be a link to its own, and the picture has to hold still.
//! `tests/tests/page/judgement` plays such
//! actions without a screen, and holds the facts against trial writes.

use std::panic::{AssertUnwindSafe, catch_unwind};

use scenario::ConsoleOutcome;
use sim::EventId;
use sim::prng::Prng;
use view::guide::top_actions;
use view::inspect::{Summary, merge_summaries};
use view::picture::look_alike;
use view::scene::{ContrastMeasure, Grade};
use view::state::entity::event_subject;

use super::places::Places;
use super::*;
use crate::choices::viewing::ViewMsg;
use crate::runs::landmark::Landmark;

const MOVES: usize = 16;
/// A move is watched for at most this long, so that some moves interrupt a step or an episode.
const LONGEST_WATCH_MS: u64 = 50_000;
const SEEDS: u64 = 30;

/// The kinds of screen that the plays have met.
type Coverage = SortedSet<&'static str>;

#[test]
fn each_part_of_the_screen_follows_the_focus() {
    let seeds = seeds::sample(10, SEEDS);
    let mut coverage = Coverage::new();
    let mut failures = Vec::new();
    for seed in seeds.clone() {
        let mut moves = Vec::new();
        if catch_unwind(AssertUnwindSafe(|| play(seed, &mut moves, &mut coverage))).is_err() {
            failures.push(format!("seed {seed}: {}", moves.join("; ")));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));

    if seeds::include_all(&seeds, SEEDS) {
        let screens =
            ["step", "event", "divergence", "past", "value", "separate", "why", "inspector"];
        for kind in screens.into_iter().chain(["anew", "new rows", "may grow", "stays"]) {
            assert!(coverage.contains(&kind), "no play has met this: {kind}");
        }
    }
}

pub(super) fn random_incident(random: &mut Prng) -> &'static str {
    seeds::choose(random.between(0, u32::MAX.into()), library::incident_ids())
}

fn play(seed: u64, moves: &mut Vec<String>, coverage: &mut Coverage) {
    let random = &mut Prng::new(seed);
    let id = if random.once_in(4) { library::PLAYGROUND } else { random_incident(random) };
    let model = &mut lab(id);
    moves.push(id.to_owned());

    // Releases differ only late in an incident, which single steps would seldom reach.
    if model.runs.has_steps() && random.once_in(2) {
        moves.push("PlayAll".to_owned());
        send(model, Msg::PlayAll);
        watch(model, 6 * LONGEST_WATCH_MS);
    }
    let mut places = None;
    for _ in 0..MOVES {
        for msg in random_move(model, random) {
            moves.push(format!("{msg:?}"));
            send(model, msg.clone());
            replay(model);
            check_move(model, &msg);
        }
        check_screen(model, &mut places, coverage);
        if model.runs.playback.clock.is_playing() {
            watch(model, random.between(0, LONGEST_WATCH_MS));
            check_screen(model, &mut places, coverage);
        }
    }
}

/// Lets up to `duration_ms` pass, and pauses.
pub(super) fn watch(model: &mut Model, duration_ms: u64) {
    let goal = model.runs.run().now().after(duration_ms);
    while model.runs.current.work_slice(goal, model.runs.playback.clock.mode) {}
    send(model, Msg::TogglePlay);
}

/// Finishes the replays. Unlike whole frames, this spends no time on the search for advice.
pub(super) fn replay(model: &mut Model) {
    while model.is_replaying() {
        model.work_slice();
        if !model.is_replaying() {
            model.end_frame();
        }
    }
}

pub(super) fn random_entity(model: &Model, random: &mut Prng) -> EntityRef {
    let view = model.runs.cluster_view(0);
    let mut entities = vec![
        EntityRef::Region(random.one_of(&view.matrix.rows).region),
        EntityRef::Store(random.one_of(&view.matrix.stores).id),
    ];
    if !view.tables.is_empty() {
        entities.push(EntityRef::Table(random.one_of(&view.tables).id));
    }
    random.one_of(&entities)
}

/// The messages of one thing that a visitor does. Empty if the screen does not offer it.
pub(super) fn random_move(model: &Model, random: &mut Prng) -> Vec<Msg> {
    let cluster = random.below(model.runs.frame.clusters.len());
    let view = model.runs.cluster_view(cluster);
    let listed = model.runs.current.listed(cluster, view.event_count);
    let steps = 0..model.runs.run().scenario().steps.len();
    let played: Vec<usize> = steps.filter(|step| model.runs.run().is_step_done(*step)).collect();

    vec![match random.below(13) {
        0 | 1 if model.runs.has_steps() => Msg::PlayStep(None),
        2 if model.runs.has_steps() && !played.is_empty() => {
            Msg::PlayStep(Some(random.one_of(&played)))
        }
        3 => Msg::Select(Some(random_entity(model, random))),
        4 => {
            random.one_of(&[ViewMsg::OneRegion, ViewMsg::WholeCluster, ViewMsg::ToggleBoth]).into()
        }
        5 => Msg::Seek(SeekTarget::Moment(Millis(random.between(0, model.runs.run().now().0)))),
        6 => Msg::Seek(random.one_of(&[SeekTarget::Divergence, SeekTarget::Newest])),
        7 if !listed.is_empty() => {
            let id = EventId(random.one_of(listed) as u64);
            Msg::Seek(SeekTarget::Event(ClusterEvent { cluster, id }))
        }
        8 => Msg::SidePanel(SidePanelMsg::Open(random.one_of(&[Tab::Region, Tab::Store]))),
        9 => Msg::SidePanel(random.one_of(&[SidePanelMsg::OpenWhy, SidePanelMsg::AskNarrator])),
        10 => {
            let question = Question::about(random_entity(model, random), view);
            Msg::SidePanel(SidePanelMsg::AskWhy(WhyQuestion { cluster, question }, String::new()))
        }
        _ => return random_command(model, cluster, random),
    }]
}

/// Types the first command of an action from a store's menu, sometimes for `cluster` alone.
fn random_command(model: &Model, cluster: usize, random: &mut Prng) -> Vec<Msg> {
    let view = model.runs.cluster_view(cluster);
    let store = EntityRef::Store(random.one_of(&view.matrix.stores).id);
    let actions = top_actions(view, Some(store), AllowedActions::ALL, Lang::En);
    let commands: Vec<_> = actions.iter().filter_map(|action| action.requests.first()).collect();
    if commands.is_empty() {
        return Vec::new();
    }
    let target = if random.once_in(4) { ClusterTarget::One(cluster) } else { ClusterTarget::All };
    let line = random.one_of(&commands).to_string();
    [ConsoleMsg::SetTarget(target), ConsoleMsg::Input(line), ConsoleMsg::Submit]
        .map(Msg::Console)
        .into()
}

/// Checks that the focus has gone where the visitor has sent it.
fn check_move(model: &Model, msg: &Msg) {
    let focus = &model.shown.focus();
    if let Msg::Select(_) = msg
        && model.choices.selected().is_some()
    {
        assert_eq!(focus.subject, model.choices.selected());
    } else if let Msg::PlayStep(Some(step)) = *msg {
        assert_eq!(focus.step.map(|shown| shown.step), Some(step));
        assert_eq!(focus.landmark.is_none(), model.state().is_scenario_altered());
        let end = model.runs.run().last_moment_of_step(step).expect("it was played");
        assert!((end..=end.after(1)).contains(&focus.moment));
    } else if let Msg::Seek(SeekTarget::Moment(moment)) = *msg {
        assert_eq!(focus.moment, moment);
    } else if let Msg::Seek(SeekTarget::Event(visited)) = *msg {
        let event = visited.in_run(model.runs.run());
        assert_eq!(focus.subject, event_subject(&event.kind));
        let mut recorded = model.runs.current.timeline().frames().iter().map(|frame| frame.at);
        assert_eq!(Some(focus.moment), recorded.find(|at| *at >= event.at));
        assert!(focus.clusters.contains(&visited.cluster));
    } else if *msg == Msg::Console(ConsoleMsg::Submit) {
        let issued = model.runs.run().issued().last().expect("a command was typed");
        if issued.origin.step().is_none() && issued.outcomes.contains(&Some(ConsoleOutcome::Done)) {
            assert_eq!(focus.landmark, None, "the narrator takes over");
            assert!(model.runs.playback.clock.is_playing() && !focus.is_past);
        }
    }
}

/// Draws and checks the screen. `places` has the picture of the previous call.
fn check_screen(model: &mut Model, places: &mut Option<Places>, coverage: &mut Coverage) {
    let panels = panels(model);
    let next = Places::new(model, places.as_ref());
    coverage.extend(places.as_ref().map(|places| places.check_next(&next)));
    *places = Some(next);

    check_picture(model, &panels);
    check_headline(model, &panels, coverage);
    check_large_value(model, &panels, coverage);
    check_why(model, &panels, coverage);
    check_inspector(model, &panels, coverage);
}

/// Whether the picture shows another Region from close by, and so nothing of `entity`.
fn is_out_of_picture(entity: EntityRef, model: &Model, panels: &[Panel]) -> bool {
    panels.iter().all(|panel| {
        let Some(detail) = &panel.region_detail else { return false };
        let rows = model.runs.cluster_view(panel.cluster).matrix.rows.iter();
        let own_regions: Vec<RegionId> = rows
            .filter(|row| {
                entity.region() == Some(row.region)
                    || row.table_id.map(EntityRef::Table) == Some(entity)
            })
            .map(|row| row.region)
            .collect();
        !own_regions.is_empty() && !own_regions.contains(&detail.row.regions[0])
    })
}

fn check_picture(model: &Model, panels: &[Panel]) {
    let focus = &model.shown.focus();
    let recorded = model.runs.current.timeline().frame_at(focus.moment).expect("it is recorded");
    assert_eq!(model.runs.frame.at, recorded.at, "the picture's moment");

    assert!(panels.iter().all(|panel| focus.clusters.contains(&panel.cluster)));
    for cluster in focus.clusters.clone() {
        let stands_for_it = |panel: &Panel| match panel.heading {
            Some(_) => panel.cluster == cluster,
            None => {
                look_alike(model.runs.cluster_view(panel.cluster), model.runs.cluster_view(cluster))
            }
        };
        assert!(panels.iter().any(stands_for_it), "cluster {cluster} is not drawn");
    }
    if let Some(subject) = focus.subject {
        assert!(!is_out_of_picture(subject, model, panels), "{subject:?} is not drawn");
    }
}

fn check_headline(model: &Model, panels: &[Panel], coverage: &mut Coverage) {
    let focus = model.shown.focus();
    let narration = model.shown.narration();
    if focus.is_past {
        coverage.insert("past");
        assert!(model.shown.focus().is_looking_back || focus.headline_step().is_some());
    }
    let subject = match focus.landmark {
        Some(Landmark::Step(step)) => {
            coverage.insert("step");
            assert_eq!(model.runs.explained_step(), Some(step), "the step in the panel");
            let looks = &model.runs.run().scenario().steps[step].scenes;
            looks.iter().find_map(|look| look.open_region).map(EntityRef::Region)
        }
        Some(Landmark::Event(event)) => {
            coverage.insert("event");
            event_subject(&event.in_run(model.runs.run()).kind)
        }
        Some(Landmark::Divergence(_)) => {
            coverage.insert("divergence");
            assert_eq!(panels.len(), 2, "a divergence has two sides");
            assert_eq!(Some(focus.moment), model.runs.current.diverged_at());
            None
        }
        Some(Landmark::Outage(_)) => None,
        None => narration.why.and_then(|why| {
            assert!(focus.clusters.contains(&why.asked.cluster), "the headline's cluster");
            why.asked.question.subject(model.runs.events_so_far(why.asked.cluster))
        }),
    };
    if subject.is_some_and(|subject| is_out_of_picture(subject, model, panels)) {
        let has_link = narration.subject_link.is_some() || narration.elsewhere.is_some();
        assert!(has_link, "the headline is about {subject:?}");
    }
}

fn check_large_value(model: &Model, panels: &[Panel], coverage: &mut Coverage) {
    let has_separate_command = model.runs.run().issued().iter().any(|issued| {
        issued.at <= model.shown.focus().moment
            && matches!(issued.request, Request::Command(_))
            && issued.outcomes.contains(&None)
            && issued.outcomes.contains(&Some(ConsoleOutcome::Done))
    });
    if has_separate_command {
        coverage.insert("separate");
        assert!(panels.iter().filter_map(|panel| panel.tint).all(|tint| tint == Grade::Neutral));
    }

    let Some(value) = panels[0].measurement else { return };
    coverage.insert("value");
    assert_eq!(
        Some(value.measure),
        model.shown.focus().scene.measure,
        "the focus chooses the measure"
    );
    if value.measure == ContrastMeasure::LogLines {
        let last_step = model.runs.on_screen().actions().last_step_at(model.shown.focus().moment);
        let step =
            model.shown.focus().step.map(|shown| shown.step).or(last_step).expect("a step asks");
        let looks = &model.runs.run().scenario().steps[step].scenes;
        assert!(looks.iter().any(|look| look.measure == Some(ContrastMeasure::LogLines)));
    }
    if matches!(model.shown.focus().landmark, Some(Landmark::Divergence(_))) {
        assert_ne!(panels[1].measurement, Some(value), "the releases diverge in their value");
    }

    let ValueSubject { name, link } = &panels[0].value_subject;
    assert!(name.is_some() || !matches!(value.amount, Amount::Percent(_)), "of which table?");
    let named = match name {
        Some(SubjectName::Region(region)) => Some(EntityRef::Region(*region)),
        Some(SubjectName::Table(name)) => {
            let mut tables = model.runs.cluster_view(0).tables.iter();
            tables.find(|table| table.short_name() == name).map(|table| EntityRef::Table(table.id))
        }
        Some(SubjectName::Tables(_)) | None => None,
    };
    if named.is_some_and(|named| is_out_of_picture(named, model, panels)) {
        assert!(link.is_some(), "the value is about {named:?}");
    }
}

fn check_why(model: &Model, panels: &[Panel], coverage: &mut Coverage) {
    let Some(answer) = &model.shown.panel().why else { return };
    coverage.insert("why");
    let WhyQuestion { cluster, question } = answer.asked;
    assert!(model.shown.focus().clusters.contains(&cluster), "the cluster of Why?");

    let events = model.runs.events_so_far(cluster);
    let explained = answer.path.as_ref().map(|path| path.causes[0].event);
    assert_eq!(explained, question.answer(events), "the moment of Why?");
    if question.subject(events).is_some_and(|subject| is_out_of_picture(subject, model, panels)) {
        assert!(answer.subject_link.is_some(), "Why? is about {question:?}");
    }
}

fn check_inspector(model: &Model, panels: &[Panel], coverage: &mut Coverage) {
    let Some(tab) = model.state().open_inspector() else { return };
    coverage.insert("inspector");
    let focus = model.shown.focus();
    let content = &model.shown.panel().inspector;
    assert_eq!(content.at, model.runs.frame.at, "the inspector's moment");
    assert_eq!(content.clusters, focus.clusters);

    if let Some(region) = focus.inspected.region {
        assert!(
            !is_out_of_picture(EntityRef::Region(region), model, panels),
            "the inspected Region"
        );
    }
    if let Some(store) = focus.subject.and_then(EntityRef::store) {
        assert_eq!(focus.inspected.store, Some(store));
    }
    let run = model.runs.run_at_shown_moment().expect("the replay has ended");
    let fresh = focus.clusters.clone().filter_map(|index| {
        let cluster = &run.clusters()[index].cluster;
        Summary::new(
            tab,
            cluster,
            model.runs.cluster_view(index),
            focus.inspected,
            model.choices.lang,
        )
    });
    assert_eq!(*content.summaries, merge_summaries(fresh), "the inspector is out of date");
}
