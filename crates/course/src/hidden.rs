//! The requests that a student may not give while a drill or a `find out` task *hides* the cluster.
//! The page refuses them, and [`crate::check_lesson`] reports a solution that needs one.

use scenario::{Query, Request, Scenario, begins_repair};
use sim::{Command, PdCommand};

use crate::lesson::is_drill;

/// The text key of the reason why the hidden cluster of `scenario` refuses a request, or `None` if
/// it accepts it. `named_cause` is the ID of the drill whose cause the student has named.
pub fn refusal(
    scenario: &Scenario,
    request: &Request,
    named_cause: Option<&str>,
) -> Option<&'static str> {
    let exercise = scenario.exercise.as_ref()?;
    if is_drill(&scenario.id) || exercise.cause_drill.is_some() {
        refusal_in_drill(request, named_cause)
    } else if exercise.has_debrief {
        refusal_on_call(request)
    } else {
        refusal_while_hidden(request)
    }
}

/// Whether a query exists only in the simulator, and would give the fault away.
fn reveals_faults(query: &Query) -> bool {
    if let Query::Piped(query, _) = query {
        return reveals_faults(query);
    }
    matches!(query, Query::Faults | Query::Precheck(_))
}

/// The cause whose repair is no command of an operator: only the network team can mend a link.
pub const PARTITION_CAUSE: &str = "drill-partition";

/// The text key of the reason why a hidden cluster refuses a request, or `None` if it accepts it.
/// It refuses the queries that no real cluster answers, and the `heal` that ends every fault.
fn refusal_while_hidden(request: &Request) -> Option<&'static str> {
    if matches!(request, Request::Query(query) if reveals_faults(query)) {
        Some("oncall-not-real")
    } else if *request == Request::Command(Command::Heal(None)) {
        Some("oncall-no-heal")
    } else {
        None
    }
}

/// The text key of the reason why an operator on call could not give a request, or `None` if the
/// real tools have it.
fn refusal_on_call(request: &Request) -> Option<&'static str> {
    let Request::Command(command) = request else { return refusal_while_hidden(request) };
    // TiUP's commands for the whole of PD are parsed as these two, so they count as real.
    let is_tiup = matches!(command, Command::Pd(PdCommand::StartPd | PdCommand::StopPd));
    if request.is_real() || is_tiup { None } else { Some("oncall-not-real") }
}

/// The text key of the reason why a drill refuses a request, or `None` if it accepts it. A drill
/// takes only commands that exist in a real cluster, and a repair only after the student has named
/// a cause. Only the named cause counts here, not the true one, so a refusal gives nothing away.
fn refusal_in_drill(request: &Request, named_cause: Option<&str>) -> Option<&'static str> {
    // No real command mends a network link, so `heal` stands for the network team.
    let is_heal = matches!(request, Request::Command(Command::Heal(_)));
    if is_heal && named_cause == Some(PARTITION_CAUSE) {
        return refusal_while_hidden(request);
    }
    if let Some(reason) = refusal_on_call(request) {
        return Some(reason);
    }
    if named_cause.is_none() && begins_repair(request) { Some("oncall-name-first") } else { None }
}
