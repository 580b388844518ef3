//! The lines of a step as one types them for a real cluster.

use scenario::{Line, Query, Request, Scenario, Step, Text, Wait};
use sim::command::{Nodes, TiupAction, TiupCommand};
use sim::ids::{MINUTE, SECOND};
use sim::{Command, StoreId};
use text::{Lang, text};
use view::words::phrases;

/// What the commands of a real cluster begin with, if they are no SQL.
const REAL_PROGRAMS: [&str; 7] =
    ["curl", "echo", "pd-ctl", "pd-recover", "pd-server", "tikv-ctl", "tiup"];

/// All lines of a cure.
pub(crate) fn of_cure(step: &Step, scenario: &Scenario) -> Text {
    Text::of(|lang| {
        let lines = step.lines.iter().map(|line| of_request(&line.request, scenario, lang));
        Vec::from_iter(lines).join("\n")
    })
}

/// The real commands of a step as its author wrote them, with what has to be waited for. Its other
/// lines make the failure happen, and nobody should copy those.
pub(crate) fn of_step(step: &Step, scenario: &Scenario) -> Text {
    let is_typed = |line: &Line| is_real(&line.written) || is_real(&line.request.to_string());
    let is_wait = |line: &Line| matches!(line.request, Request::Wait(Wait::Until { .. }));
    let from_first = step.lines.iter().skip_while(|line| !is_typed(line));
    let shown = Vec::from_iter(from_first.filter(|line| is_typed(line) || is_wait(line)));
    Text::of(|lang| {
        let text = |line: &&Line| {
            if is_real(&line.written) {
                line.written.clone()
            } else {
                of_request(&line.request, scenario, lang)
            }
        };
        Vec::from_iter(shown.iter().map(text)).join("\n")
    })
}

fn is_real(line: &str) -> bool {
    REAL_PROGRAMS.contains(&line.split(' ').next().unwrap_or_default()) || line.ends_with(';')
}

/// What one types for a real cluster. Where only the simulation has such a command, a comment.
fn of_request(request: &Request, scenario: &Scenario, lang: Lang) -> String {
    let tiup = |action, stores: &[StoreId]| {
        let metas = scenario.setup.stores.iter().map(|store| &store.meta);
        let named = metas.filter(|meta| stores.contains(&meta.id));
        let ids = named.map(|meta| sim::tiup::node_id(meta.engine, &meta.address));
        let nodes = Nodes::At(ids.collect());
        Request::Command(Command::Tiup(TiupCommand { action, nodes })).to_string()
    };
    let text = match request {
        Request::Command(Command::StopStores(stores)) => tiup(TiupAction::Stop, stores),
        Request::Command(Command::StartStores(stores)) => tiup(TiupAction::Start, stores),
        Request::Wait(Wait::Until { condition, .. }) => {
            text!(lang, "cure-wait-until", goal = phrases::goal(condition, true, lang))
        }
        Request::Wait(Wait::For(ms)) if *ms < 2 * MINUTE => {
            text!(lang, "cure-wait-seconds", count = ms.div_ceil(SECOND))
        }
        Request::Wait(Wait::For(ms)) => {
            text!(lang, "cure-wait-minutes", count = ms.div_ceil(MINUTE))
        }
        Request::Command(Command::SetLoad { writes_per_minute: 0, .. }) => {
            lang.text("cure-load-off").to_owned()
        }
        Request::Command(Command::SetLoad { .. }) => lang.text("cure-load-on").to_owned(),
        Request::Command(Command::AddStores(stores)) => {
            let ids: Vec<String> = stores.iter().map(|store| store.id.to_string()).collect();
            text!(lang, "cure-add-stores", stores = lang.list(&ids))
        }
        Request::Query(Query::Metrics(_)) => lang.text("cure-metrics").to_owned(),
        Request::Command(_) | Request::Query(_) => request.to_string(),
    };
    if is_real(&text) { scenario.named(text) } else { format!("# {text}") }
}
