//! The content of the open inspector, which reads the simulated clusters themselves.

use std::ops::Range;
use std::rc::Rc;

use scenario::Run;
use sim::Millis;
use view::Lang;
use view::inspect::{self, InspectorFocus, MergedBlock, Summary, Tab};
use view::narrator::{StageList, stage_lists};
use view::state::timeline::Frame;

use crate::choices::state::State;
use crate::runs::Runs;
use crate::shown::focus::Focus;

#[derive(Debug, Default, PartialEq, Eq)]
pub struct InspectorContent {
    /// Each version of the inspector's sentence, with the indexes of the clusters that have it.
    pub summaries: Rc<Vec<(Vec<usize>, Summary)>>,
    /// In the Tables tab, the stages of the awaited replicas, likewise.
    pub stage_lists: Rc<Vec<(Vec<usize>, StageList)>>,
    /// The inspector's rows, for all clusters.
    pub blocks: Rc<Vec<MergedBlock>>,
    /// The moment that the content describes.
    pub at: Millis,
    /// The clusters that the content describes. Its indexes count from the first of them.
    pub clusters: Range<usize>,
}

/// All that [`InspectorContent::derive`] reads.
#[derive(Clone, PartialEq)]
pub(super) struct InspectorInputs {
    tab: Tab,
    inspected: InspectorFocus,
    clusters: Range<usize>,
    lang: Lang,
    /// The `serial` of the session on the screen.
    session: u32,
    frame: Rc<Frame>,
    /// The moment of the replayed copy of the run, if that is inspected.
    replayed_to: Option<Millis>,
    request_count: usize,
}

impl InspectorInputs {
    pub(super) fn new(state: State<'_>, focus: &Focus, tab: Tab) -> InspectorInputs {
        InspectorInputs {
            tab,
            inspected: focus.inspected,
            clusters: focus.clusters.clone(),
            lang: state.choices.lang,
            session: state.runs.on_screen().serial,
            frame: state.runs.frame.clone(),
            replayed_to: state.runs.past_replay.ready_run().map(Run::now),
            request_count: state.runs.run().issued().len(),
        }
    }
}

impl InspectorContent {
    pub(super) fn derive(runs: &Runs, inputs: &InspectorInputs) -> InspectorContent {
        let InspectorInputs { tab, inspected, lang, .. } = *inputs;
        // At an earlier moment, the replayed copy of the run is inspected.
        let run = runs.past_replay.ready_run().unwrap_or(runs.on_screen().run());
        let mut blocks = Vec::new();
        let mut summaries = Vec::new();
        let mut lists = Vec::new();
        for index in inputs.clusters.clone() {
            let cluster = &run.clusters()[index].cluster;
            let view = runs.cluster_view(index);
            blocks.push(inspect::inspect(tab, cluster, view, inspected, lang));
            summaries.extend(Summary::new(tab, cluster, view, inspected, lang));
            if tab == Tab::Tables {
                lists.push(stage_lists(view, inspected.table, lang));
            }
        }
        InspectorContent {
            summaries: Rc::new(inspect::merge_summaries(summaries.into_iter())),
            stage_lists: Rc::new(inspect::merge_stage_lists(&lists)),
            blocks: Rc::new(inspect::merge_blocks(&blocks)),
            at: run.now(),
            clusters: inputs.clusters.clone(),
        }
    }
}
