//! The choice of a zone for a command that names one. Menus make such commands with an example,
//! which must not run before the user has chosen.

use commands::Request;
use sim::policy::PolicyOption;
use sim::setting::LabelChange;
use sim::{Command, PdCommand, TableCommand};
use text::text;

use crate::guide::{Choice, Kind};
use crate::{ClusterView, Lang};

pub fn names_zone(request: &Request) -> bool {
    in_zone(request, "").is_some()
}

/// The request once for each zone of the cluster, and for a new one. `None` if it names no zone.
pub fn choices(view: &ClusterView, request: &Request, lang: Lang) -> Option<Vec<Choice>> {
    let kind = Kind::of(request)?;
    let choice = |zone: &str, label: String| {
        Some(Choice { label, kind, requests: vec![in_zone(request, zone)?], only: None })
    };
    let zones = view.matrix.zones().into_iter().map(|(zone, _)| zone);
    let zones = Vec::from_iter(zones.filter(|zone| !zone.is_empty()));
    let new = new_zone(&zones);
    let known = zones.iter().map(|zone| choice(zone, text!(lang, "zone-known", zone)));
    known.chain([choice(&new, text!(lang, "zone-new", zone = new))]).collect()
}

/// A name that no zone has, in the style of the last one: `dc3` after `dc2`.
fn new_zone(zones: &[&str]) -> String {
    let numbered = zones.last().filter(|zone| zone.ends_with(|c: char| c.is_ascii_digit()));
    let stem = numbered.map_or("zone-", |zone| zone.trim_end_matches(|c: char| c.is_ascii_digit()));
    let mut names = (zones.len() + 1..).map(|number| format!("{stem}{number}"));
    names.find(|name| !zones.contains(&name.as_str())).expect("there are more numbers than zones")
}

/// The same request for another zone, if it names one.
fn in_zone(request: &Request, zone: &str) -> Option<Request> {
    let Request::Command(mut command) = request.clone() else { return None };
    match &mut command {
        Command::AddStores(stores) => {
            for store in stores {
                *store.labels.get_mut("zone")? = zone.to_owned();
            }
        }
        Command::Pd(PdCommand::SetStoreLabels { change: LabelChange::Merge(labels), .. }) => {
            labels.iter_mut().find(|(key, _)| key == "zone")?.1 = zone.to_owned();
        }
        Command::Table(
            TableCommand::CreatePolicy { policy, .. } | TableCommand::AlterPolicy { policy, .. },
        ) => {
            let mut options = policy.options.iter_mut();
            options.find(|(option, _)| *option == PolicyOption::Constraints)?.1 =
                format!("[+zone={zone}]");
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
            assert_eq!(new_zone(zones), new);
        }
    }
}
