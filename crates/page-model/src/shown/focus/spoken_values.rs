//! The large values of a step's comparison, for screen readers.

use figure::story::staging::ShownPanels;
use view::ClusterView;
use view::scene::Measurement;

use super::Focus;
use crate::choices::state::State;

impl Focus {
    /// Each release with its large value, once a step has ended side by side. The values are those
    /// of the step's end, because a count that keeps growing would be read out again and again.
    pub fn spoken_values(&self, state: State<'_>) -> Option<String> {
        let step = self.step?;
        if !step.is_done || self.sides != ShownPanels::All {
            return None;
        }
        let session = state.runs.on_screen();
        let frame = session.timeline().frame_at(session.run().last_moment_of_step(step.step)?)?;
        let views: Vec<&ClusterView> = frame.clusters.iter().collect();
        let values = Measurement::for_each_cluster(self.scene.measure?, &views, &self.scene);

        let mut sentences = String::new();
        for (cluster, value) in values.into_iter().enumerate() {
            let value = figure::spoken_value(value, state.choices.lang);
            sentences += &format!("{}, {value}. ", state.cluster_name(cluster));
        }
        Some(sentences)
    }
}
