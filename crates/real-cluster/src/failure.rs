//! Opens a real cluster in the playground, with a failure from "Which failures can the cluster
//! survive?" to try.

use commands::words::List;
use diagnosis::Report;
use diagnosis::survival::{Failure, Nodes};
use scenario::library::TOPOLOGY;
use sim::limits::MAX_PD_MEMBERS;
use sim::region::Region;
use sim::setup::PdPlace;
use sim::{PdMemberId, Release};
use text::text;

use crate::names::KeptNames;
use crate::{MAX_REGIONS, first_step, indented, run_file, state, step_header};

/// Clients write only to a cluster with at most this many Regions, so that the page stays quick.
const MAX_WRITTEN_REGIONS: usize = 200;

/// The run file that opens the cluster in the state of its files, and offers `failure`. `nodes` are
/// those from which the failure was chosen. `None` if the simulation cannot show the cluster.
pub fn failure_run_file(
    report: &Report<'_>,
    nodes: &Nodes,
    failure: &Failure,
    names: &KeptNames,
) -> Option<String> {
    let Report { snapshot, plan, lang, .. } = report;
    let member_count = nodes.pd_members.len() as u64;
    if snapshot.regions.len() > MAX_REGIONS || member_count > MAX_PD_MEMBERS {
        return None;
    }

    let regions: Vec<&Region> = snapshot.regions_with_ranges().iter().collect();
    let mut setup = state::setup(report, &regions, names);
    setup.pd_members = (member_count > 0).then_some(member_count);
    let mut steps = first_step(report, &plan.failed, names);
    for (number, member) in (1..).zip(&nodes.pd_members) {
        if !member.is_up {
            steps += &indented(format!("stop pd {number}"));
        }
        if names.is_wanted() && !member.address.is_empty() {
            let address = Some(member.address.clone());
            let place = PdPlace { address, name: None, labels: member.location.clone() };
            setup.pd_places.insert(PdMemberId(number), place);
        }
    }
    if regions.len() <= MAX_WRITTEN_REGIONS {
        steps += &indented("load all 1/s".to_owned());
    }

    let title = match &failure.groups[..] {
        _ if names.is_wanted() => text!(*lang, "topology-fail", failure = failure.name(*lang)),
        [_] => text!(*lang, "topology-fail-one", kind = failure.level.name(*lang)),
        _ => text!(*lang, "topology-fail-two", kind = failure.level.name(*lang)),
    };
    steps += &step_header("optional step", &title, "", *lang);
    steps += &failure_lines(failure);

    let release = diagnosis::releases_to_simulate(snapshot).first().copied();
    run_file(report, TOPOLOGY, setup, &[release.unwrap_or_else(Release::latest)], &steps)
}

/// The lines of a step that stops the failure's stores and members of PD.
pub(crate) fn failure_lines(failure: &Failure) -> String {
    let mut lines = String::new();
    if !failure.stores.is_empty() {
        lines += &indented(format!("stop store {}", List(&failure.stores)));
    }
    if !failure.pd_members.is_empty() {
        lines += &indented(format!("stop pd {}", List(&failure.pd_members)));
    }
    lines
}
