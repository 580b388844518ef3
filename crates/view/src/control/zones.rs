//! Lets the user choose the zone for a menu command that names one. Menus build such commands with
//! an example zone, so they must not run before the user has chosen.

use commands::Request;
use sim::policy::PolicyOption;
use sim::setting::LabelChange;
use sim::{Command, PdCommand, TableCommand};
use text::text;

use crate::guide::{ActionKind, QuickAction};
use crate::words::names::frame_name;
use crate::{ClusterView, Lang};

pub fn names_zone(request: &Request) -> bool {
    with_zone(request, "zone", "").is_some()
}

/// A copy of `request` for each zone of the cluster, and one for a new zone. `None` if the request
/// names no zone.
pub fn actions_by_zone(
    view: &ClusterView,
    request: &Request,
    lang: Lang,
) -> Option<Vec<QuickAction>> {
    let kind = ActionKind::from_request(request)?;
    let action_for = |zone: &str, label: String| {
        Some(QuickAction {
            label,
            kind,
            requests: vec![with_zone(request, &view.matrix.zone_label, zone)?],
            only_cluster: None,
            disabled_reason: None,
        })
    };
    // Stores without a zone label form the zone with the empty name, which is not offered.
    let zones = view.matrix.zones().into_iter().map(|(zone, _)| zone);
    let zones: Vec<_> = zones.filter(|zone| !zone.is_empty()).collect();

    let mut actions = Vec::new();
    for zone in &zones {
        actions.push(action_for(zone, frame_name(&view.matrix.zone_label, zone, lang))?);
    }
    let unused_name = unused_zone_name(&zones);
    actions.push(action_for(&unused_name, text!(lang, "zone-new", zone = unused_name))?);
    Some(actions)
}

/// A name that no zone has, in the style of the last one: `dc3` after `dc2`.
fn unused_zone_name(zones: &[&str]) -> String {
    let is_digit = |c: char| c.is_ascii_digit();
    let stem = match zones.last() {
        Some(last) if last.ends_with(is_digit) => last.trim_end_matches(is_digit),
        _ => "zone-",
    };
    let mut names = (zones.len() + 1..).map(|number| format!("{stem}{number}"));
    names.find(|name| !zones.contains(&name.as_str())).expect("there are more numbers than zones")
}

/// A copy of `request` with its example zone replaced by `zone`, a value of `label`. `None` if the
/// request names no zone.
fn with_zone(request: &Request, label: &str, zone: &str) -> Option<Request> {
    let Request::Command(mut command) = request.clone() else { return None };
    match &mut command {
        Command::AddStores(stores) => {
            for store in stores {
                store.labels.remove("zone")?;
                store.labels.insert(label.to_owned(), zone.to_owned());
            }
        }
        Command::Pd(PdCommand::SetStoreLabels { change: LabelChange::Merge(labels), .. }) => {
            let example = labels.iter_mut().find(|(key, _)| key == "zone")?;
            *example = (label.to_owned(), zone.to_owned());
        }
        Command::Table(
            TableCommand::CreatePolicy { policy, .. } | TableCommand::AlterPolicy { policy, .. },
        ) => {
            let mut options = policy.options.iter_mut();
            let (_, value) = options.find(|(option, _)| *option == PolicyOption::Constraints)?;
            *value = format!("[+{label}={zone}]");
        }
        _ => return None,
    }
    Some(Request::Command(command))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_zone_is_named_like_the_others() {
        for (zones, new) in [
            (&["dc1", "dc2"][..], "dc3"),
            (&["z3", "z4"], "z5"),
            (&["fra", "ams"], "zone-3"),
            (&[], "zone-1"),
        ] {
            assert_eq!(unused_zone_name(zones), new);
        }
    }
}
