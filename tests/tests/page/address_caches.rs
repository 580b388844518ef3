//! An address cache explains itself in free play, and a failing lookup gets the simplest cure.

use figure::drawing::Drawing;
use sim::StoreId;
use sim::health::HealthScope;
use tests::screen::Screen;
use view::Lang;
use view::guide::{Advice, Remedy, Suggestion};
use view::picture::Size;
use view::scene::{Layer, Scene};

use super::labels::{CLOSE, DESKTOP, Play};

fn texts_with_caches(play: &Play, is_authored: bool, size: Size) -> Vec<String> {
    let mut scene = Scene { is_authored, ..Scene::with_zoom(CLOSE) };
    scene.layers = scene.layers.with(Layer::Caches, true);
    let drawing = Drawing::from_picture(&play.picture(&scene, size), Lang::En);
    drawing.texts().map(ToString::to_string).collect()
}

#[test]
fn an_amber_row_says_why_even_if_its_address_has_to_go() {
    let play = Play::after("stop store 2; wait 15s");
    for (size, words) in [(DESKTOP, "no answer"), (Size::new(900, 579), "silent")] {
        let texts = texts_with_caches(&play, false, size);
        let rows: Vec<_> = texts.iter().filter(|text| text.starts_with("2 → ")).collect();
        assert!(!rows.is_empty() && rows.iter().all(|row| row.contains(words)), "{texts:?}");
    }
}

#[test]
fn a_cache_counts_its_hidden_rows_also_in_an_authored_scene() {
    let texts = texts_with_caches(&Play::after(""), true, DESKTOP);

    assert!(texts.iter().any(|text| text == "+2"), "{texts:?}");
}

#[test]
fn a_stopped_store_that_pd_has_forgotten_only_has_to_start() {
    let mut play = Screen::playground();
    play.enter("stop store 2");
    play.enter(&scenario::Request::Command(sim::PdCommand::RecoverPd.into()).to_string());
    play.enter("stop pd; start pd; wait 10s; restart store 1,5,502,503; wait 1m");

    let advice = Advice::all(play.cluster(0), HealthScope::Store(StoreId(2)));

    let remedies = Remedy::all(&[advice], &["8.5.2".to_owned()], play.view(0), Lang::En);
    assert_eq!(remedies[0].title, "Start TiKV 2");
    assert!(remedies[0].results[0].is_good, "{remedies:?}");

    let filled_button = play.suggestion();
    let Some(Suggestion::Do(action)) = filled_button else { panic!("{filled_button:?}") };
    assert_eq!(action.label, remedies[0].title);
}
