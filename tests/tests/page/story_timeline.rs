//! The pages of an author's story show how long its writes have failed.

use sim::{RegionId, Release};
use tests::rig::{ONE_REGION, Rig};
use view::Projector;

/// A story looks at its cluster only at the end of a step, which may be after the election.
#[test]
fn a_first_look_shows_no_working_writes_while_their_outage_lasts() {
    let mut rig = Rig::new(ONE_REGION, Release::V8_5_8.behaviors(), 1);
    rig.ask("load test.t 1/s");
    rig.wait(5_500);
    rig.ask("stop store 1");

    let mut looks_with_leader = 0;
    for _ in 0..600 {
        rig.wait(50);
        let view = Projector::default().project(&rig.cluster);
        let row = view.matrix.row(RegionId(10)).expect("it is the only Region");
        let is_failing = view.write_outages_of(None).iter().any(|outage| outage.end.is_none());
        if is_failing && view.can_write(row) {
            looks_with_leader += 1;
            assert!(!view.do_writes_work(row), "at {:?}", view.at);
        }
    }
    assert!(looks_with_leader > 0, "the outage has ended with the election");
}

mod slow {
    use anyhow::{Context, Result};
    use figure::Story;
    use scenario::Scenario;
    use tests::export::single_file;
    use view::Lang;
    use view::words::cost;

    use crate::page::site::bundle;

    const OUTAGE: &str = "scenario outage
releases 8.5.8
store 1,2,3 tikv
table pay.ledger

step
title en All is well
look all on 1
    load all 1/s
    wait 20s

step
title en Two stores stop
look all on 1,2
    stop store 1,2
    wait 40s

step
title en They return
look all on 1,2
    start store 1,2
    wait 1m
";

    fn play(file: &str) -> Result<Story> {
        Ok(Story::from_scenario(&Scenario::parse("outage.scn", file)?))
    }

    /// The markup of each step's timeline.
    fn timelines(story: &Story) -> Result<Vec<String>> {
        let page = single_file(story, Lang::En, &bundle())?;
        let rests = page.split("<div class=\"timeline\">").skip(1);
        Ok(rests.filter_map(|rest| rest.split("</div>").next()).map(str::to_owned).collect())
    }

    #[test]
    fn each_step_has_the_outages_up_to_its_end() -> Result<()> {
        let story = play(OUTAGE)?;
        let length_at = |index: usize| -> Result<String> {
            let view = &story.steps[index].panels[0].view;
            let outage = view.write_outages_of(None).first().context("writes have failed")?;
            Ok(cost::length(outage.length_ms(view.at)))
        };

        let [before, during, after] = &timelines(&story)?[..] else { panic!("one for each step") };

        assert!(!before.contains("f-broken"), "{before}");
        assert!(during.contains(&format!(": {} so far<", length_at(1)?)), "{during}");
        assert!(after.contains(&format!(": {}<", length_at(2)?)), "{after}");
        assert_eq!(after.matches("f-broken").count(), 1);
        Ok(())
    }

    #[test]
    fn a_story_whose_writes_never_fail_has_no_timeline() -> Result<()> {
        let (healthy, _) = OUTAGE.split_once("step\ntitle en Two").context("it has the step")?;
        assert!(timelines(&play(healthy)?)?.is_empty());
        Ok(())
    }
}
