//! Extracts a scenario's *real* commands: those that also work in a real cluster, unlike the
//! simulator's faults and waits.

use sim::command::{NodeSelector, TiupAction, TiupCommand};
use sim::{Command, StoreId};

use crate::{Request, Scenario, Step, is_real, parse};

impl Scenario {
    /// The request as an operator would type it: `stop store` and `start store` become TiUP
    /// commands, and everything else stays the same.
    pub fn as_real_request(&self, request: &Request) -> Request {
        let tiup = |action, stores: &[StoreId]| {
            let metas = self.setup.stores.iter().map(|store| &store.meta);
            let selected = metas.filter(|meta| stores.contains(&meta.id));
            let node_ids = selected.map(|meta| sim::tiup::node_id(meta.engine, &meta.address));
            Request::Command(Command::Tiup(TiupCommand {
                action,
                nodes: NodeSelector::At(node_ids.collect()),
            }))
        };
        match request {
            Request::Command(Command::StopStores(stores)) => tiup(TiupAction::Stop, stores),
            Request::Command(Command::StartStores(stores)) => tiup(TiupAction::Start, stores),
            Request::Command(_) | Request::Query(_) | Request::Wait(_) => request.clone(),
        }
    }

    /// The real commands that a lesson's steps teach, in order: those that the student issues, and
    /// those that the texts quote. The steps' other commands are left out: they set up the fault,
    /// and would reveal the answer to the exercise. A drill teaches no commands.
    pub fn real_commands(&self) -> Vec<Request> {
        let steps = self.steps[..self.exercise_step()].iter().filter(|step| !step.optional);
        self.distinct_real_requests(steps.flat_map(taught_requests).collect())
    }

    /// [`Scenario::real_commands`], followed by the real commands of the first solution.
    pub fn real_commands_with_solution(&self) -> Vec<Request> {
        let mut requests = self.real_commands();
        if let Some(solution) = self.solution_step() {
            requests.extend(self.steps[solution].lines.iter().map(|line| line.request.clone()));
        }
        self.distinct_real_requests(requests)
    }

    /// Converts `requests` to real commands, and drops duplicates and those that have no real form.
    fn distinct_real_requests(&self, requests: Vec<Request>) -> Vec<Request> {
        let mut real = Vec::new();
        for request in requests.iter().map(|request| self.as_real_request(request)) {
            if request.is_real() && !real.contains(&request) {
                real.push(request);
            }
        }
        real
    }
}

/// The student's action in a step, and the complete commands between backticks in its texts.
fn taught_requests(step: &Step) -> Vec<Request> {
    let mut requests: Vec<Request> = step.student_request().cloned().into_iter().collect();
    for text in [&step.text, &step.result, &step.reality] {
        // Splitting at backticks puts the quoted parts at the odd indices.
        let code_spans = text.en.split('`').skip(1).step_by(2);
        requests
            .extend(code_spans.filter(|code| is_real(code)).filter_map(|code| parse(code).ok()));
    }
    requests
}

#[cfg(test)]
mod tests {
    use crate::library;

    fn printed(requests: Vec<crate::Request>) -> Vec<String> {
        requests.iter().map(ToString::to_string).collect()
    }

    #[test]
    fn a_lesson_teaches_its_actions_and_quotations_but_not_its_fault() {
        let lesson = library::load("scale-out").expect("it is a lesson");
        let taught = printed(lesson.real_commands());
        assert!(taught[0].starts_with("tiup cluster display"), "{taught:?}");
        assert!(taught.contains(&"pd-ctl store".to_owned()), "{taught:?}");
        assert!(taught.iter().all(|line| !line.starts_with("pd-ctl store limit ")), "{taught:?}");
        let all = printed(lesson.real_commands_with_solution());
        assert_eq!(all.iter().filter(|line| *line == "pd-ctl store limit").count(), 1);
        assert!(all.iter().any(|line| line.starts_with("pd-ctl store limit ")), "{all:?}");
    }

    #[test]
    fn a_switch_becomes_a_tiup_command() {
        let lesson = library::load("majority").expect("it is a lesson");
        let taught = printed(lesson.real_commands());
        assert_eq!(taught[0], "tiup cluster stop regionscope -N tikv-2:20160");
    }
}
