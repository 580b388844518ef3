//! Seeded plays in which no cache may ever be out of date. After each message and each animation
//! frame, the whole screen is derived again from the same memory, and has to come out the same.

use sim::prng::Prng;
use view::scene::Layer;

use super::random::{random_entity, random_move, replay, watch};
use super::*;
use crate::choices::classroom::debrief::DebriefMsg;
use crate::choices::classroom::lesson::LessonMsg;
use crate::choices::drawer::{DrawerMsg, DrawerTab};
use crate::choices::settings::LogFilter;
use crate::choices::tour::TourMsg;
use crate::choices::viewing::ViewMsg;
use crate::tests::classroom::opened;
use crate::tests::tour::front_page;

const MOVES: usize = 24;
/// While the clock runs, so many animation frames follow a move, and then a jump in time.
const FRAMES_PER_MOVE: usize = 3;
const LONGEST_JUMP_MS: u64 = 30_000;

mod random {
    use super::*;

    #[test]
    fn deriving_everything_anew_gives_what_the_caches_hold() {
        let mut checks_while_playing = 0;
        for seed in seeds::range(21) {
            checks_while_playing += play(seed);
        }
        assert!(checks_while_playing > 0);
    }
}

/// The front page, the lab, a lesson, a drill or an embed.
fn open_page(seed: u64, random: &mut Prng) -> Model {
    let incident = super::random::random_incident(random);
    match seed % 7 {
        0 => front_page(),
        1 => lab(library::PLAYGROUND),
        2 => lab(incident),
        3 => played_through(incident),
        4 => opened(&format!("?lesson={}", random.one_of(library::LESSONS)), ""),
        5 => opened(&format!("?ticket={}", random.between(1, 100)), ""),
        _ => {
            let mut embed = lab(library::PLAYGROUND);
            embed.choices.mode = LayoutMode::Embed;
            let address = Address { query: format!("?incident={incident}"), ..Address::default() };
            send(&mut embed, Msg::Address(AddressMsg::Open(address)));
            replay(&mut embed);
            embed
        }
    }
}

/// Returns how often the screen was checked while the clock was running.
fn play(seed: u64) -> usize {
    let random = &mut Prng::new(seed);
    let model = &mut open_page(seed, random);
    model.runs.playback.clock.speed_index = clock::AUTO_SPEED;
    send(model, ScreenMsg::Resized(Size::new(1000, 520)).into());

    let mut moves = format!("seed {seed}");
    let mut checks_while_playing = 0;
    for _ in 0..MOVES {
        let is_choice = random.once_in(2);
        let messages =
            if is_choice { vec![random_choice(model, random)] } else { random_move(model, random) };
        for msg in messages {
            moves += &format!("; {msg:?}");
            send(model, msg);
            check_caches(model, &moves);
            replay(model);
            check_caches(model, &moves);
        }

        if model.runs.playback.clock.is_playing() {
            for _ in 0..FRAMES_PER_MOVE {
                send(model, Msg::Frame(100.0));
                // One slice is enough, and spends little time on the search for advice.
                model.work_slice();
                model.end_frame();
                checks_while_playing += usize::from(check_caches(model, &moves));
            }
        }
        if model.runs.playback.clock.is_playing() && random.once_in(2) {
            watch(model, random.between(0, LONGEST_JUMP_MS));
            check_caches(model, &moves);
        }
    }
    checks_while_playing
}

/// A message that changes what is shown, and is not among those of [`random_move`].
fn random_choice(model: &Model, random: &mut Prng) -> Msg {
    let suggestion = figure::page_parts::action_bar::SUGGESTION_BUTTON.to_owned();
    if model.state().activity().is_course() && random.once_in(2) {
        return random.one_of(&[
            LessonMsg::Continue.into(),
            LessonMsg::Predict(0).into(),
            LessonMsg::ToTask.into(),
            LessonMsg::RevealPicture.into(),
            DebriefMsg::Open.into(),
            Msg::Exercise(ExerciseMsg::Hint),
            Msg::Exercise(ExerciseMsg::BackToStart),
        ]);
    }
    match random.below(17) {
        0 => Msg::SetPreference(Preference::Lang(random.one_of(&[Lang::En, Lang::Zh]))),
        1 => Msg::SetPreference(Preference::LogFilter(LogFilter::All)),
        2 => ScreenMsg::Resized(random.one_of(&[Size::new(1000, 520), Size::new(366, 500)])).into(),
        3 => ScreenMsg::ToggleLab.into(),
        4 => ViewMsg::ToggleLayer(random.one_of(&[Layer::Logs, Layer::Caches])).into(),
        5 => ViewMsg::ShowCluster(random.below(model.runs.frame.clusters.len())).into(),
        6 => Msg::SidePanel(SidePanelMsg::TogglePin),
        7 => Msg::SidePanel(SidePanelMsg::ToggleTool(Tool::Time)),
        8 => Msg::SidePanel(SidePanelMsg::Open(Tab::Story)),
        9 => Msg::Drawer(DrawerMsg::Open(DrawerTab::Log)),
        10 => Msg::FocusPicture,
        11 => Msg::Branch(random.one_of(&[BranchMsg::Undo, BranchMsg::Redo])),
        12 => Msg::Hover(Some(random_entity(model, random))),
        13 => Msg::Guide(GuideMsg::Skip),
        14 if model.runs.is_tour_scenario() => TourMsg::Leave.into(),
        14 => Msg::Exercise(ExerciseMsg::Open),
        15 => ViewMsg::Messages.into(),
        _ => Msg::Guide(GuideMsg::ClickButton(suggestion, None)),
    }
}

/// Derives the screen without its caches, and compares. Returns whether that was possible: while
/// the simulation is ahead of the shown frame, the screen deliberately stays with that frame.
fn check_caches(model: &mut Model, moves: &str) -> bool {
    let runs = &model.runs;
    let run = runs.on_screen().run();
    if runs.playback.cursor.is_none() && (run.now() != runs.frame.at || run.is_mid_moment()) {
        return false;
    }

    let all_parts = |model: &mut Model| {
        let drawing = model.draw_scene(0.0, false).drawing;
        let shown = &model.shown;
        let texts = (shown.narration().clone(), shown.action_bar().clone(), shown.panel().clone());
        let others = (shown.drawn_parts(), shown.track().clone());
        (texts, others, drawing)
    };
    let (texts, others, drawing) = all_parts(model);
    model.shown.forget_caches();
    model.refresh();
    let (fresh_texts, fresh_others, fresh_drawing) = all_parts(model);

    assert_eq!(texts, fresh_texts, "{moves}");
    // These parts are too large to print.
    assert!(others == fresh_others, "the focus, the Regions or the track are stale: {moves}");
    assert!(drawing == fresh_drawing, "the picture is stale: {moves}");
    true
}
