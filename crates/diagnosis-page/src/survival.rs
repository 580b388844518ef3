//! The part of the [`Planner`] that answers "Which failures can the cluster survive?", for a
//! topology or a running cluster, and opens a failure in the playground.

use cluster_files::Snapshot;
use diagnosis::survival::TopologyInput;
use real_cluster::KeptNames;
#[cfg(target_arch = "wasm32")]
use wasm_bindgen::prelude::wasm_bindgen;

use crate::Planner;
use crate::failure_id::FailureId;
use crate::topology::{Answer, FormValues, TopologyPage};

/// The user's choices beside the files.
#[derive(Default)]
pub(crate) struct SurvivalChoices {
    /// Whether the user describes a cluster in the form, without a file.
    describes_cluster: bool,
    /// The form, once the user has changed it.
    form: Option<FormValues>,
    keeps_names: bool,
}

#[cfg_attr(target_arch = "wasm32", wasm_bindgen)]
impl Planner {
    /// Shows the form that describes a cluster, filled with an example.
    pub fn describe_cluster(&mut self) {
        self.choices.describes_cluster = true;
    }

    /// Takes the values of the form, as JSON.
    pub fn set_form(&mut self, json: &str) {
        self.choices.form = serde_json::from_str(json).ok();
    }

    /// Sets whether the runs of a running cluster have its real names.
    pub fn set_keeps_names(&mut self, keeps_names: bool) {
        self.choices.keeps_names = keeps_names;
    }

    /// Whether the page is about a topology or a described cluster, and not about a running one.
    pub fn is_about_topology(&self) -> bool {
        self.topology_page().is_some()
    }

    /// The page about a topology with its advice, which `html` leaves out for a large cluster.
    pub async fn html_with_advice(&self) -> String {
        let page = self.topology_page().map(|page| page.html(true));
        figure::render(page.unwrap_or_default()).await
    }

    /// The file that opens the cluster in the playground, with the failure that a button names in
    /// `data-try`. A topology also opens without a failure. Empty if the cluster cannot be played.
    pub fn failure_run(&self, id: &str) -> String {
        let id = FailureId::parse(id);
        if let Some(page) = self.topology_page() {
            let play = |Answer { check, .. }| {
                let failure = id.and_then(|id| id.failure(&check.survival));
                real_cluster::topology_scenario(&check, failure.as_ref())
            };
            return page.answer().map(play).unwrap_or_default();
        }

        // The failure is looked up before masking, which could change the order of the groups.
        let play = || {
            let (survival, _notes) = self.report(&self.snapshot, None).survival()?;
            let failure = id?.failure(&survival)?;
            let (snapshot, names) = self.snapshot_for_run();
            let report = self.report(&snapshot, None);
            real_cluster::failure_run_file(&report, &survival.nodes, &failure, &names)
        };
        play().unwrap_or_default()
    }
}

impl Planner {
    /// The page, if it is about a topology and not about a running cluster.
    pub(crate) fn topology_page(&self) -> Option<TopologyPage<'_>> {
        let mut input = None;
        if !self.choices.describes_cluster {
            input = Some(TopologyInput::from_snapshot(&self.snapshot)?);
        }
        Some(TopologyPage {
            input,
            form: self.choices.form.as_ref(),
            files: &self.files,
            unused: self.snapshot.topology_files.unused_texts(self.lang),
            lang: self.lang,
        })
    }

    /// The snapshot from which a run is made. Its keys are masked in any case.
    pub(crate) fn snapshot_for_run(&self) -> (Snapshot, KeptNames) {
        if !self.choices.keeps_names {
            return (self.masked(), KeptNames::default());
        }
        (self.snapshot.clone().with_masked_keys(), KeptNames::from_snapshot(&self.snapshot))
    }
}
