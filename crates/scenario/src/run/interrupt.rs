//! Interrupts a run's script (its queue of lines) during a wait, and rewrites the recorded inputs
//! so that they still replay to the same run.

use commands::{Request, Wait};

use super::record::{RecordedInput, RunInput};
use super::{ClusterTarget, ConsoleOutcome, RequestOrigin, Run};

impl Run {
    /// Ends the active wait, and drops the lines queued behind it. The record can only start whole
    /// steps, so the lines of the step that have begun are recorded as if the user had typed them.
    pub fn interrupt(&mut self) {
        self.finish_partial_moment();
        let Some(active) = self.active_wait.take() else { return };
        let now = self.now();

        // Shorten the wait to a plain `wait` that ends now.
        let wait = &mut self.issued[active.request_index];
        wait.request = Request::Wait(Wait::For(now.since(active.since)));
        wait.outcomes.fill(Some(ConsoleOutcome::Reached(now)));
        // `None` for a wait that the user typed.
        let step = wait.origin.step();

        self.record_begun_lines_as_typed(step, active.request_index);

        // The removed steps no longer count as started.
        let steps = self.record.inputs.iter().filter_map(|input| match input.action {
            RunInput::StartStep(step) => Some(step),
            RunInput::Issue { .. } | RunInput::SetBehaviors { .. } | RunInput::NameCause(_) => None,
        });
        self.started_steps = steps.collect();
        self.unfinished_steps.clear();
    }

    /// Replaces the interrupted input in the record by one typed input for each of its lines that
    /// has begun. `step` is the interrupted step, or `None` for a typed wait. `wait_index` is the
    /// index of the last of these lines, the wait, in [`Run::issued`].
    fn record_begun_lines_as_typed(&mut self, step: Option<usize>, wait_index: usize) {
        let (position, begun_count) = self.remove_unfinished_inputs();
        let newest_first = self.issued[..=wait_index].iter_mut().rev();
        for line in newest_first.filter(|line| line.origin.step() == step).take(begun_count) {
            line.origin = RequestOrigin::Console;
            let action =
                RunInput::Issue { request: line.request.clone(), target: ClusterTarget::All };
            // Keep the inputs in order of time. The line goes before other inputs of its moment,
            // because a run executes due lines before it takes a command that the user types.
            let offset = self.record.inputs[position..].partition_point(|input| input.at < line.at);
            self.record.inputs.insert(position + offset, RecordedInput { at: line.at, action });
        }
    }

    /// Empties the queue, and removes from the record the input (a step or a typed wait) that is
    /// executing, and those queued behind it. Returns that input's index in the record, and how
    /// many of its lines had begun.
    fn remove_unfinished_inputs(&mut self) -> (usize, usize) {
        let mut queued_lines = std::mem::take(&mut self.queue).len();
        // Walk back from the newest input until the queued lines are accounted for.
        for position in (0..self.record.inputs.len()).rev() {
            let line_count = match self.record.inputs[position].action {
                RunInput::StartStep(step) => self.scenario.steps[step].lines.len(),
                RunInput::Issue { request: Request::Wait(_), .. } => 1,
                // These inputs take effect at once, and never enter the queue.
                RunInput::Issue { .. } | RunInput::SetBehaviors { .. } | RunInput::NameCause(_) => {
                    continue;
                }
            };
            self.record.inputs.remove(position);
            // An input that is only partly in the queue is the one that is executing.
            if queued_lines < line_count {
                return (position, line_count - queued_lines);
            }
            queued_lines -= line_count;
        }
        unreachable!("every wait comes from an input")
    }
}
