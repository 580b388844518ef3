//! `render --format mermaid --region`: the rows of the view Messages as a sequence diagram.

use anyhow::{Result, ensure};
use figure::story::messages::episode_starts;
use scenario::Run;
use sim::{MessageReplay, Millis, RegionId};
use view::export::sequence::sequence_mermaid;
use view::sequence::{Reading, Sequence, SideInput};
use view::{ClusterView, Lang};

/// The diagram of a Region's messages in the run's first cluster, whose state is `view`. It begins
/// at `from`, or else with the last step or command.
pub(super) fn diagram(
    run: &Run,
    view: &ClusterView,
    region: RegionId,
    from: Option<Millis>,
    lang: Lang,
) -> Result<String> {
    let until = run.now();
    ensure!(from.is_none_or(|from| from <= until), "--from is after --at");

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
    Ok(sequence_mermaid(&sequence, lang))
}
