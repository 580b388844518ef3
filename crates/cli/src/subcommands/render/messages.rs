//! `render --format mermaid`: the rows of the view Messages as a sequence diagram.

use anyhow::{Context, Result, bail, ensure};
use figure::story::messages::episode_starts;
use scenario::Run;
use sim::{MessageReplay, Millis, RegionId};
use view::export::mermaid::{MAX_ROWS, mermaid};
use view::sequence::{Reading, Sequence, SideInput};
use view::{ClusterView, Lang};

/// The diagram of a Region's messages in the run's first cluster, whose state is `view`. It begins
/// at `from`, or else with the last step or command. The default `region` is the story's.
pub(super) fn diagram(
    run: &Run,
    view: &ClusterView,
    region: Option<RegionId>,
    from: Option<Millis>,
    lang: Lang,
) -> Result<String> {
    let until = run.now();
    ensure!(from.is_none_or(|from| from <= until), "--from is after --at");
    let Some(region) = region.or(run.scenario().last_opened_region()) else {
        let example = view.matrix.rows.first().context("this run has no Regions")?.region;
        bail!("a diagram shows one Region: choose it, as in `--region {example}`");
    };

    let replay = MessageReplay::up_to(&run.clusters()[0].cluster, region, until);
    let recording = replay.recording();
    // A Region that was merged away still has its messages.
    let has_existed = recording.messages().next().is_some() || view.matrix.row(region).is_some();
    ensure!(has_existed, "this run has no Region {region}");

    let inputs = [SideInput { cluster: 0, recording, view }];
    let episodes = episode_starts(run);
    let sequence = match from {
        Some(from) => Sequence::between(&inputs, &episodes, from..=until, Reading::default()),
        None => Sequence::new(&inputs, &episodes, until, Reading::default()),
    };
    Ok(mermaid(&sequence, 0, 0..sequence.rows.len().min(MAX_ROWS), lang))
}
