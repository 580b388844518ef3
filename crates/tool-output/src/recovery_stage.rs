//! A stage of an unsafe recovery as JSON, for pd-ctl's answer and for PD's log.

use serde_json::{Value, json};
use sim::event::StageOutput;

use crate::WallClock;

/// One stage in the output of `unsafe remove-failed-stores show`. PD logs the same JSON when the
/// stage begins.
pub(crate) fn stage_json(stage: &StageOutput) -> Value {
    let mut fields = json!({"info": stage.info});
    if let Some(at) = stage.time {
        fields["time"] = json!(WallClock::at(at).recovery_format());
    }
    if !stage.actions.is_empty() {
        // Go sorts the keys as strings: `store 503` comes before `store 6`.
        let actions = stage.actions.iter().map(|(id, lines)| (format!("store {id}"), json!(lines)));
        fields["actions"] = actions.collect();
        fields["actions"].sort_all_objects();
    }
    if !stage.details.is_empty() {
        fields["details"] = json!(stage.details);
    }
    fields
}
