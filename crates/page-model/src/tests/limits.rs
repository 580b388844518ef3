//! The lab stops at its limits, and writes nothing that it cannot read.

use super::tab::{MemoryArea, Tab};
use super::*;
use crate::choices::share::SHARE_DIALOG_ID;

const TINY: &str = "scenario tiny\nmax-replicas 1\nstore 1 tikv stopped\ntable a.b\n";

mod slow {
    use super::*;

    #[test]
    fn time_stops_after_31_days_and_the_run_stays_readable() {
        let mut tab = Tab::new(&MemoryArea::default());
        tab.paste(&format!("{TINY}\nrun\n    cluster 8.5.8\n    until 31d\n"));
        let forth = |unit| Msg::Seek(SeekTarget::Step(unit, TimeDirection::Forward));
        for msg in [Msg::TogglePlay, TICK, forth(StepUnit::Event), forth(StepUnit::Command)] {
            tab.send(Msg::CloseNotice);
            tab.send(msg);
            frame(&mut tab.model);
            assert_eq!(tab.model.choices.notice, Some(Notice::Limit(RunLimit::Time)));
            assert!(!tab.model.wants_frames());
        }
        let restored = page().with_restored_runs(&tab.download(), PreviousExit::Left);
        assert_eq!(restored.runs.current.record().until, Millis(sim::limits::MAX_RUN_MS));
    }

    #[test]
    fn a_replay_that_ends_at_the_history_limit_keeps_the_whole_record() {
        // The logs of the stopped store begin just below the limit.
        let mut text = "scenario full\nstore 1,2 tikv\nstore 3 tikv stopped\ntable a.b\n\
            region 10 table a.b rows .. leader 1 voters 1 2 3\n"
            .to_owned();
        for nth in 10..4_200 {
            text += &format!("region {nth}0 keys {nth:04}..{:04} voters 3 ahead 1000@3\n", nth + 1);
        }
        text += "\nrun\n cluster 8.5.8\n at 0s load a.b 1000/s\n at 1h stop store 2\n until 1h\n";
        let mut tab = Tab::new(&MemoryArea::default());
        tab.paste(&text);
        assert_eq!(tab.model.choices.notice, Some(Notice::Limit(RunLimit::History)));
        assert!(!tab.shows("stop store 2") && tab.download().contains("stop store 2"));
    }

    #[test]
    fn a_run_that_is_too_long_for_a_link_is_offered_as_a_file() {
        let mut random = sim::prng::Prng::new(1);
        let noise: String =
            (0..250_000).map(|_| char::from(b'a' + random.below(26) as u8)).collect();
        let names = noise.as_bytes().chunks(50).map(String::from_utf8_lossy);
        let lines: String = names.map(|name| format!("    at 0s DROP TABLE a.{name};\n")).collect();
        let mut tab = Tab::new(&MemoryArea::default());
        tab.paste(&format!("{TINY}\nrun\n    cluster 8.5.8\n{lines}    until 0s\n"));
        let effects = tab.model.update(Msg::Share(ShareMsg::CopyLink)).effects;
        assert_eq!(effects, [Effect::ShowDialog(SHARE_DIALOG_ID)], "nothing is copied");
        assert!(
            tab.model.choices.share.link_error.is_some_and(|reason| reason.en.contains("file"))
        );
    }

    #[test]
    fn long_output_of_a_filter_is_shortened_and_keeps_its_error() {
        let mut model = page();
        type_line(&mut model, "pd-ctl store --jq='repeat(1)'");
        for (json, filter) in model.choices.console.take_jq_queue() {
            let text = Some("1\n".repeat(30_000) + "jq: error: too much");
            send(&mut model, Msg::Console(ConsoleMsg::Filtered { json, filter, text }));
        }
        let rest: Vec<_> = model.choices.console.entries[0].text.lines().skip(20_000).collect();
        assert!(matches!(rest[..], [note, "jq: error: too much"] if note.contains("at most")));
    }
}
