//! An on-call drill. Until its debrief the page shows the symptom and what the real tools would
//! show, and nothing that only a simulator can know.

use course::drill::Review;
use course::{Debrief, Drill};
use scenario::{Query, Request, Run, Text, is_change};
use sim::{Command, Millis, PdCommand};
use text::Lang;

use crate::model::console::answers;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DrillMsg {
    /// The learner takes the drill of this ID for the cause.
    Name(&'static str),
    Finish,
    /// Do a slice of the review of the commands.
    Review,
    /// Play the run in the picture, from just before this moment.
    Replay(Millis),
    Restart,
}

pub(crate) struct OnCall {
    pub(crate) drill: Drill,
    pub(crate) opening: Opening,
    pub(crate) causes: Vec<(&'static str, Text)>,
    pub(crate) debrief: Option<(Debrief, Review)>,
}

impl OnCall {
    /// `start` is the drill's run where the learner takes over.
    pub(crate) fn new(drill: Drill, start: &Run) -> OnCall {
        OnCall {
            drill,
            opening: Opening::of(start),
            causes: course::drill::causes(),
            debrief: None,
        }
    }
}

/// The alerts and complaints with which a drill begins. They come from the simulated cluster.
pub(crate) struct Opening {
    /// The names of the alerts that fire, gravest first.
    pub(crate) alerts: Vec<&'static str>,
    /// A user's paste in the ticket: the query with which the story ends, or one that
    /// TiFlash cannot answer, and its answer.
    pub(crate) pasted: Option<(String, String)>,
}

impl Opening {
    fn of(run: &Run) -> Opening {
        let cluster = &run.worlds()[0].cluster;
        let mut alerts = Vec::from_iter(cluster.monitor().alerts().map(|alert| alert.rule.name()));
        // A rule fires once for each instance.
        alerts.dedup();
        let mut pasted = None;
        if let Some(last) = run.issued().last()
            && let Request::Query(_) = last.request
            // Real tools answer in English.
            && let Some(answer) = answers(run, run.issued().len() - 1, Lang::En).pop()
        {
            pasted = Some((run.scenario().named(&last.request), answer.text));
        }
        // The console has no session variables, so the story cannot end with this statement.
        for table in cluster.tidb().tables().filter(|table| table.awaits_tiflash()) {
            if let Err(error) = cluster.query_tiflash(table.id) {
                let engines = "SET tidb_isolation_read_engines = 'tiflash';";
                let query = format!("{engines} SELECT COUNT(*) FROM {};", table.name);
                pasted.get_or_insert((query, error.to_string()));
            }
        }
        Opening { alerts, pasted }
    }
}

fn reveals_faults(query: &Query) -> bool {
    if let Query::Piped(query, _) = query {
        return reveals_faults(query);
    }
    matches!(query, Query::Faults | Query::Precheck(_))
}

/// The cause whose repair is no command of an operator: only the network team can mend a link.
pub(crate) const PARTITION: &str = "drill-partition";

/// The text key of the reason why a concealed cluster refuses a request: no real cluster answers
/// the query, or it is the `heal` that ends every fault.
pub(crate) fn refusal(request: &Request) -> Option<&'static str> {
    if matches!(request, Request::Query(query) if reveals_faults(query)) {
        Some("oncall-not-real")
    } else if *request == Request::Command(Command::Heal(None)) {
        Some("oncall-no-heal")
    } else {
        None
    }
}

/// The same in a drill, which takes only real commands, and a change only after a cause is `named`.
/// It does not depend on the true cause, so a refusal gives nothing away.
pub(crate) fn refusal_in_drill(request: &Request, named: Option<&str>) -> Option<&'static str> {
    let Request::Command(command) = request else { return refusal(request) };
    // TiUP's commands for the whole of PD are read as these two.
    let is_tiup = matches!(command, Command::Pd(PdCommand::StartPd | PdCommand::StopPd));
    if named == Some(PARTITION) && matches!(command, Command::Heal(_)) {
        refusal(request)
    } else if !request.is_real() && !is_tiup {
        Some("oncall-not-real")
    } else if named.is_none() && is_change(request) {
        Some("oncall-name-first")
    } else {
        None
    }
}
