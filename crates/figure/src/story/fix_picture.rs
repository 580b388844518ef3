//! The picture of the decision that a story's fix changes. `view::sequence` chooses its rows from
//! the messages of one Region, which are recorded here.

use std::rc::Rc;

use scenario::{ConsoleOutcome, Request, Run, SavedRun};
use sim::release::ReleaseBehavior;
use sim::{MessageReplay, RegionId};
use text::Lang;
use view::picture::{Heading, compose_excerpt};
use view::sequence::{AnsweredCommand, Sequence, SideInput, region_of_decision};
use view::{ClusterView, Projector};

use super::{Story, new_run, staging};
use crate::drawing::Drawing;

/// The picture of an incident's decision and its consequences, with the bug and with the fix.
#[derive(Clone)]
pub struct FixPicture {
    pub excerpt: Rc<Sequence>,
    /// The whole story, from which the excerpt is taken.
    pub run: SavedRun,
    /// The headings of both panels, in each language.
    headings: [(Lang, [Heading; 2]); 2],
}

impl FixPicture {
    /// The picture for this width, with no text smaller than `font`. Its rows decide its height.
    pub fn drawing(&self, width: u32, font: u32, lang: Lang) -> Drawing {
        let (_, headings) = self
            .headings
            .iter()
            .find(|(heading_lang, _)| *heading_lang == lang)
            .expect("each language has headings");
        Drawing::from_picture(&compose_excerpt(&self.excerpt, headings.clone(), width, font), lang)
    }
}

impl Story {
    /// The picture of the decision that the `behaviors` of the story's fix change. `None` if the
    /// story's releases make no such decision.
    pub fn fix_picture(&self, behaviors: &[ReleaseBehavior]) -> Option<FixPicture> {
        let releases = self.releases.pair()?;
        let mut run = new_run(&self.scenario, &releases);
        while run.start_next_step().is_some() {
            run.finish_script();
        }
        let views =
            [0, 1].map(|index| Projector::default().project(&run.clusters()[index].cluster));

        // The Region that the story follows is preferred to that of the first decision.
        let followed = self.scenario.last_opened_region();
        let first = views[0].decisions.iter().find(|first| behaviors.contains(&first.behavior))?;
        let of_first = region_of_decision(first, &run.clusters()[0].cluster, &views[0], followed);
        let mut regions = followed.into_iter().chain(of_first);
        let excerpt = regions.find_map(|region| record_excerpt(&run, &views, region, behaviors))?;

        // Without a scene spec, a heading says whether its release has the bug or the fix.
        let headings = |lang| {
            releases
                .map(|release| staging::panel_heading(&self.scenario, None, Some(release), lang))
        };
        Some(FixPicture {
            excerpt: Rc::new(excerpt),
            run: SavedRun {
                scenario: self.scenario.clone(),
                record: run.record().clone(),
                viewed_at: None,
            },
            headings: Lang::ALL.map(|lang| (lang, headings(lang))),
        })
    }
}

/// Plays both clusters of `run` again, to record the messages of `region`.
fn record_excerpt(
    run: &Run,
    views: &[ClusterView; 2],
    region: RegionId,
    behaviors: &[ReleaseBehavior],
) -> Option<Sequence> {
    let replays =
        [0, 1].map(|index| MessageReplay::up_to(&run.clusters()[index].cluster, region, run.now()));
    let inputs = [0, 1].map(|cluster| SideInput {
        cluster,
        recording: replays[cluster].recording(),
        view: &views[cluster],
    });
    Sequence::excerpt(&inputs, behaviors, &answered_commands(run), run.now())
}

fn answered_commands(run: &Run) -> Vec<AnsweredCommand> {
    let mut commands = Vec::new();
    for issued in run.issued() {
        let Request::Command(command) = &issued.request else { continue };
        let refusals = [0, 1].map(|cluster| match &issued.outcomes[cluster] {
            Some(ConsoleOutcome::Refused(refusal)) => Some(refusal.clone()),
            _ => None,
        });
        commands.push(AnsweredCommand { at: issued.at, command: command.clone(), refusals });
    }
    commands
}
