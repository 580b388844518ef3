//! Ending a script early, in such a way that the record still replays to the same run.

use commands::{Request, Wait};

use super::record::{Input, RunInput};
use super::{Origin, Outcome, Run, Target};

impl Run {
    /// Ends the wait that is under way, and drops the lines behind it. Afterwards the run is as if
    /// the lines that were carried out had been typed, the last one as a wait until now.
    pub fn interrupt(&mut self) {
        self.settle();
        let Some(waiting) = self.waiting.take() else { return };
        let now = self.now();
        let wait = &mut self.issued[waiting.issued];
        wait.request = Request::Wait(Wait::For(now.since(waiting.since)));
        wait.outcomes.fill(Some(Outcome::Reached(now)));
        let step = wait.origin.step();

        let (first, begun) = self.remove_unfinished_inputs();
        let lines = self.issued[..=waiting.issued].iter_mut().rev();
        for line in lines.filter(|line| line.origin.step() == step).take(begun) {
            line.origin = Origin::Console;
            let action = RunInput::Issue { request: line.request.clone(), target: Target::All };
            // A line that is due comes before a command that is typed at the same moment.
            let earlier = self.record.inputs[first..].partition_point(|input| input.at < line.at);
            self.record.inputs.insert(first + earlier, Input { at: line.at, action });
        }
        let steps = self.record.inputs.iter().filter_map(|input| match input.action {
            RunInput::StartStep(step) => Some(step),
            RunInput::Issue { .. } | RunInput::SetKnobs { .. } | RunInput::NameCause(_) => None,
        });
        self.started = steps.collect();
        self.unfinished.clear();
    }

    /// Empties the queue, and removes from the record the step or wait that is under way and those
    /// queued behind it. Returns its position in the record, and how many of its lines had begun.
    fn remove_unfinished_inputs(&mut self) -> (usize, usize) {
        let mut queued = std::mem::take(&mut self.queue).len();
        for position in (0..self.record.inputs.len()).rev() {
            let lines = match self.record.inputs[position].action {
                RunInput::StartStep(step) => self.scenario.steps[step].lines.len(),
                RunInput::Issue { request: Request::Wait(_), .. } => 1,
                RunInput::Issue { .. } | RunInput::SetKnobs { .. } | RunInput::NameCause(_) => {
                    continue;
                }
            };
            self.record.inputs.remove(position);
            if queued < lines {
                return (position, lines - queued);
            }
            queued -= lines;
        }
        unreachable!("every wait comes from an input")
    }
}
