//! Recognizes commands that the real tools have and the simulation lacks, so that the error can say
//! so and suggest the nearest simulated command. No suggestion destroys data.

use crate::read::error::{ParseError, Problem};
use crate::read::words::Words;

/// The first words of such a command, in lower case, and the suggestion. `a|b` is a choice, and `…`
/// is any word.
#[rustfmt::skip] // Keeps the rows of the table compact.
const NEAREST: &[(&str, &str)] = &[
    ("label store|isolation", "pd-ctl label"),
    ("member leader_priority", "pd-ctl member"),
    ("member leader transfer", "pd-ctl member leader resign"),
    ("cluster status", "pd-ctl cluster"),
    ("hot", "pd-ctl region topsize 10"),
    ("log|ping|tso|min-resolved-ts|service-gc-safepoint", "metrics pd"),
    ("keyspace|keyspace-group|resource-manager", "metrics pd"),
    ("plugin", "pd-ctl scheduler show"),
    ("completion|exit|quit", "help"),
    ("stores", "pd-ctl store"),
    ("store delete|cancel-delete addr", "pd-ctl store"),
    ("store limit-scene", "pd-ctl store limit"),
    ("region topread|topwrite|topcpu", "pd-ctl region topsize 10"),
    ("region range-holes|startkey|keys|invalid-tso", "pd-ctl region scan"),
    ("region check oversized-region|hist-size", "pd-ctl region topsize 10"),
    ("region check undersized-region", "pd-ctl region check empty-region"),
    ("region check hist-keys", "pd-ctl region topkeys 10"),
    ("operator history", "pd-ctl operator show"),
    ("operator add scatter-region", "pd-ctl operator show"),
    ("scheduler config|describe", "pd-ctl scheduler show"),
    ("operator add transfer-region … … leader|voter|follower|learner",
        "pd-ctl operator add transfer-peer …"),
    ("scheduler add balance-hot-region-scheduler|balance-range-scheduler|balance-witness-scheduler|\
        evict-slow-store-scheduler|evict-slow-trend-scheduler|evict-stopping-store-scheduler|\
        grant-hot-region-scheduler|grant-leader-scheduler|label-scheduler|random-merge-scheduler|\
        scatter-range|scatter-range-scheduler|shuffle-hot-region-scheduler|\
        shuffle-leader-scheduler|shuffle-region-scheduler|split-bucket-scheduler|\
        transfer-witness-leader-scheduler", "pd-ctl scheduler show"),
    ("config set label-property", "pd-ctl scheduler add evict-leader-scheduler …"),
    ("config set cluster-version", "tiup cluster display"),
    ("config set enable-placement-rules false", "pd-ctl config placement-rules show"),
    ("config show label-property|server|service-middleware", "pd-ctl config show"),
    ("config set replication-mode dr-auto-sync pause-region-split|wait-recover-timeout",
        "pd-ctl config show replication-mode"),
    ("config set replication-mode dr-auto-sync wait-sync-timeout|wait-async-timeout",
        "pd-ctl config show replication-mode"),
    ("config delete", "pd-ctl config show replication"),
    ("config placement-rules load|disable", "pd-ctl config placement-rules show"),
    ("config placement-rules rule-group delete", "pd-ctl config placement-rules rule-group show"),
    ("admin", "SELECT COUNT(*) FROM …;"),
    ("alter database|schema set tiflash", "ALTER DATABASE … SET TIFLASH REPLICA …;"),
    ("alter database|schema … default|placement", "ALTER TABLE … PLACEMENT POLICY = …;"),
    ("alter range", "ALTER TABLE … PLACEMENT POLICY = …;"),
    ("alter table … add|alter|cache|change|compact|drop|modify|nocache|partition|rename|truncate",
        "SHOW TABLE … REGIONS;"),
    ("alter table … attributes", "pd-ctl config set merge-schedule-limit 0"),
    ("analyze|desc|describe", "SHOW TABLE … REGIONS;"),
    ("begin|commit|insert|replace|rollback|update", "load … 1/s"),
    ("create index|unique|view|sequence", "CREATE TABLE …;"),
    ("create or", "ALTER PLACEMENT POLICY …;"),
    ("delete from", "SELECT COUNT(*) FROM …;"),
    ("drop database|schema|index|view", "SELECT COUNT(*) FROM …;"),
    ("explain|flashback|recover|truncate", "SELECT COUNT(*) FROM …;"),
    ("select version()|@@version|now()|1", "tiup cluster display"),
    ("set", "help"),
    ("show create|columns|index|indexes|stats_healthy|stats_meta", "SHOW TABLE … REGIONS;"),
    ("show config|global|variables", "pd-ctl config show replication"),
    ("show databases|schemas|tables|full", ALL_TABLES),
    ("show engines|errors|processlist|status|warnings", "metrics"),
    ("show placement", "pd-ctl config placement-rules show"),
    ("show table … next_row_id|partition|index", "SHOW TABLE … REGIONS;"),
    ("show table … regions where", "SHOW TABLE … REGIONS;"),
    ("split table … index", "SPLIT TABLE … BETWEEN (…) AND (…) REGIONS …;"),
    ("split partition", "SPLIT TABLE … BETWEEN (…) AND (…) REGIONS …;"),
    ("split region for", "SPLIT TABLE … BETWEEN (…) AND (…) REGIONS …;"),
    ("tiup --version|-v|bench|br|cdc|clean|dm|dumpling|env|install|list", "tiup cluster display"),
    ("tiup mirror|playground|status|tidb-lightning|uninstall|update", "tiup cluster display"),
    ("tiup cluster clean|destroy|disable|enable|help|import|list", "tiup cluster display"),
    ("tiup cluster meta|pull|push|rename|replay|rotatessh|template|tls", "tiup cluster display"),
    ("tiup cluster --version|-v", "tiup cluster display"),
    ("tikv-ctl --version|-v", "tiup cluster display"),
    ("tiup cluster check|deploy", "tiup cluster scale-out … …"),
    ("tiup cluster edit-config|show-config", "pd-ctl config show"),
    ("tiup cluster audit …", "tiup cluster audit"),
    ("tiup-cluster", "tiup cluster …"),
    ("tiup cluster patch", "tiup cluster reload …"),
    ("vi|vim|nano", "echo '…' > …"),
    ("br", "SELECT COUNT(*) FROM …;"),
    ("kill|pkill|reboot|shutdown", "stop store …"),
    ("du|umount|findmnt|blkid|fdisk|dmesg|smartctl", "ssh HOST lsblk"),
    ("free|kubectl|ps|scp|sudo|top", "tiup cluster display"),
    ("mysql", "help"),
    ("awk|egrep|grep|head|less|more|sed|sort|tail|uniq|wc", "pd-ctl store | grep …"),
    ("netstat|pgrep|service|ss", "ssh HOST systemctl status tikv-20160"),
    ("ping|nc|telnet|traceroute …", "ssh HOST lsblk"),
    ("iostat|iotop|sar", "pd-ctl store | grep slow_score"),
    ("htop|uptime|vmstat", "metrics store …"),
    ("bash|cd|chmod|chown|cp|date|find|history|hostname|ip|man|mkdir|mv|pwd|rm|su|watch", "help"),
    ("jq", "pd-ctl region --jq='.regions[].id'"),
    ("tikv-server", "start store …"),
    ("pd-server", "start pd"),
];

const ALL_TABLES: &str =
    "SELECT DISTINCT DB_NAME, TABLE_NAME FROM information_schema.tikv_region_status;";

/// Fails if the line is a real command that is not simulated (an entry of `NEAREST`).
/// `simulated_words` is how many of the line's first words match a simulated command. An entry
/// counts only if it matches more words than that.
pub(crate) fn check(words: &Words<'_>, simulated_words: usize) -> Result<(), ParseError> {
    let typed = words.rest().map(|word| word.text.trim_end_matches(';').to_ascii_lowercase());
    let typed: Vec<String> = typed.collect();

    // Find the longest entry that the line begins with.
    let matches = |(expected, typed): (&str, &String)| {
        expected == "…" || expected.split('|').any(|choice| choice == typed)
    };
    let matching_entries = NEAREST.iter().filter_map(|(pattern, nearest)| {
        let length = pattern.split(' ').count();
        let is_match = typed.len() >= length && pattern.split(' ').zip(&typed).all(matches);
        is_match.then_some((length, nearest))
    });
    match (matching_entries.max_by_key(|(length, _)| *length), words.peek()) {
        (Some((length, nearest)), Some(word)) if length > simulated_words => {
            Err(word.error(Problem::NotModelled((*nearest).to_owned())))
        }
        _ => Ok(()),
    }
}
