//! The names with a section that `config set` takes, such as `replication.max-replicas`. A topology
//! spells PD's settings this way. PD: `server/api/config.go:updateConfig`.
//!
//! A request does not remember the section. Saved runs hold the short names.

use crate::families::pd::config::{config_error, usage_error};
use crate::read::error::{ParseError, Problem};
use crate::read::words::Words;

/// The options of PD's section `replication`. The others that `config set` knows by their short
/// names are in `schedule`.
const REPLICATION_OPTIONS: [&str; 6] = [
    "max-replicas",
    "location-labels",
    "isolation-level",
    "strictly-match-label",
    "enable-placement-rules",
    "enable-placement-rules-cache",
];

/// The words after `config set` that are subcommands of pd-ctl, and no options of a section.
const SUBCOMMANDS: [&str; 3] = ["cluster-version", "label-property", "replication-mode"];

/// The other sections in which PD changes options.
const UNSIMULATED_SECTIONS: [&str; 5] =
    ["cluster-version", "keyspace", "log", "micro-service", "pd-server"];

/// If the `words` are `config set` and a name with a section, replaces that name by the words that
/// set the same option without one.
pub(crate) fn remove_section(words: &mut Words<'_>) -> Result<(), ParseError> {
    let mut rest = words.clone();
    if !rest.skip("config") || !rest.skip("set") {
        return Ok(());
    }
    let Some(name) = rest.next() else { return Ok(()) };
    let Some((section, path)) = name.text.split_once('.') else { return Ok(()) };
    if rest.rest().count() != 1 {
        return Err(usage_error(words));
    }

    // In `schedule` and `replication`, PD looks only at the last part of the name.
    let option = path.rsplit('.').next().unwrap_or(path);
    let is_of_replication = REPLICATION_OPTIONS.contains(&option);
    let not_found = |item: &str| config_error(name, format!("config item {item} not found"));
    let short_name = match section {
        "replication" if is_of_replication => vec![option],
        "schedule" if !is_of_replication && !SUBCOMMANDS.contains(&option) => vec![option],
        "replication" | "schedule" => return Err(not_found(option)),
        "replication-mode" => match path.split_once('.') {
            None if path == "replication-mode" => vec![section],
            Some(("dr-auto-sync", option)) => vec![section, "dr-auto-sync", option],
            // PD prints the parts as a Go slice.
            None | Some(_) => return Err(not_found(&format!("[{}]", path.replace('.', " ")))),
        },
        _ if UNSIMULATED_SECTIONS.contains(&section) => {
            return Err(name.error(Problem::NotModelled("pd-ctl config show".to_owned())));
        }
        _ => return Err(config_error(name, format!("config prefix {section} not found"))),
    };
    let name_index = 2;
    words.replace(name_index, &short_name);
    Ok(())
}
