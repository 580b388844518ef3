//! A verdict other than Healthy comes with its reason, and writes are shown as working only once
//! one has succeeded.

use figure::Story;
use figure::story::step_view::SceneFormat;
use scenario::Scenario;
use sim::health::{Code, Severity};
use view::Lang;
use view::judgement::short_reason;
use view::scene::Scene;
use view::state::timeline::{StretchKind, Timeline};
use view::state::write_bars::do_writes_succeed_at;

use super::labels::{CLOSE, DESKTOP, Play, STOCK};

/// A correct scale-in. After the prune, the other stores still look up the store that has left.
const PRUNE: &str = "scenario prune\nreleases 8.5.8\nstore 1,2,3,4 tikv\n\
    table shop.orders regions 3\n\
    step\ntitle en Scale in\nlook all on 1\nwait 1m\ntiup cluster scale-in demo -N tikv-4:20160\n\
    wait until store 4 is Tombstone\nwait 2m\ntiup cluster display demo\n\
    step\ntitle en Prune\nlook all on 1\ntiup cluster prune demo\nwait 10m\n";

fn pruned() -> Story {
    Story::from_scenario(&Scenario::parse("", PRUNE).expect("it is valid"))
}

#[test]
fn a_picture_of_any_format_gives_the_reason_for_its_verdict() {
    let story = pruned();

    let texts = SceneFormat::ALL.map(|format| {
        let drawing = story.steps[1].drawing(format.size(), Lang::En);
        assert_eq!(tests::drawing::faults(&drawing, format.size()), [""; 0]);
        assert!(drawing.summary.ends_with("Degraded: TiKV 1 cannot find the address of TiKV 4."));
        drawing.texts().collect::<Vec<_>>().join(" ")
    });

    let [wide, medium, low, narrow] = texts;
    for roomy in [wide, medium, low] {
        assert!(roomy.contains("TiKV 1 cannot find the address of TiKV 4"), "{roomy}");
    }
    assert!(narrow.contains("lookups fail"), "{narrow}");
}

#[test]
fn the_markdown_page_has_whole_answers_and_ends_a_step_with_its_result() -> anyhow::Result<()> {
    let files = site::markdown_files(&pruned());
    let page = str::from_utf8(&files["prune.md"])?;

    let header = page.lines().find(|line| line.starts_with("ID ")).expect("TiUP lists its nodes");
    assert!(header.ends_with("Deploy Dir"), "{header}");
    let blocks: Vec<&str> = page.trim_end().rsplit("\n\n").collect();
    assert_eq!(
        blocks[0],
        "After this step, the cluster is Degraded: TiKV 1 cannot find the address of TiKV 4."
    );
    assert!(blocks[1].starts_with("![The simulated cluster after step 2"), "{page}");
    assert_eq!(page.matches("After this step").count(), 1, "{page}");
    Ok(())
}

#[test]
fn each_fault_has_a_reason_that_fits_beside_pd() {
    for code in Code::ALL.iter().filter(|code| code.severity() > Severity::Note) {
        let reason = short_reason(*code, Lang::En);
        assert!(reason.len() <= 17, "{code:?}: {reason}");
    }
}

#[test]
fn through_a_recovery_writes_stay_red_until_one_has_succeeded() {
    let mut play = Play::after("stop store 1,2,502; wait 30s");
    play.enter("pd-ctl unsafe remove-failed-stores 1,2,502");
    let answered_before = play.view.writes_to(STOCK).answered;
    let mut timeline = Timeline::default();
    let mut looks = Vec::new();

    for _ in 0..600 {
        play.wait(250);
        let view = &play.view;
        timeline.record(view.at, vec![view.clone()], StretchKind::Eventful);
        let has_written = view.writes_to(STOCK).answered > answered_before;
        let picture = play.picture(&Scene::with_zoom(CLOSE), DESKTOP);
        let detail = picture.panels[0].region_detail.as_ref().expect("it is a close-up");
        let is_bar_green = do_writes_succeed_at(&timeline, 0, Some(STOCK), view.at);
        assert_eq!([detail.can_write, is_bar_green], [has_written; 2], "at {:?}", view.at);

        let row = view.matrix.row(STOCK).expect("the Region survives");
        looks.push((view.can_write(row), has_written));
    }

    // The Region has been ready for writes before any got through.
    assert!(looks.contains(&(true, false)) && looks.contains(&(true, true)));
}
