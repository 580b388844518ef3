//! Topologies that were misspelled, re-indented, re-cased, split, quoted or copied with their
//! surroundings. Each is read like the clean file, or the damage is named.

use cluster_files::Reader;
use diagnosis::survival::{Outcome, TopologyCheck};
use sim::prng::Prng;
use tiup_topology::Topology;
use view::Lang;

const CLEAN: &str = "\
global:
  user: tidb
  resource_control:
    memory_limit: 32G
  pd_mode: ms
server_configs:
  tidb:
    log.slow-threshold: 300
  tikv:
    storage:
      api-version: 2
    raftstore:
      capacity: 500GiB
    raftstore.raft-heartbeat-ticks: 4
  tiflash:
    storage.main.capacity: [1000]
  cdc:
    debug:
      enable-db-sorter: true
  pd:
    log:
      level: warn
    replication:
      max-replicas: 1
      isolation-level: zone
    replication.location-labels: [zone, rack]
    replication-mode:
      replication-mode: dr-auto-sync
      dr-auto-sync:
        label-key: zone
    schedule.max-store-down-time: 10m
pd_servers:
  - host: pd-1
    config:
      labels:
        zone: a
      lease: 5
  - host: pd-2
    client_port: 2479
tikv_servers:
  - host: kv-1
    resource_control:
      cpu_quota: 200%
    config:
      server:
        labels:
          zone: a
          rack: r1
    manage_host: kv-2
  - host: kv-2
    config:
      server.labels: { zone: b, rack: r1 }
  - host: kv-2
    port: 20161
    config:
      server.labels:
        zone: b
        rack: r2
tiflash_servers:
  - host: flash-1
    config:
      logger:
        level: info
    learner_config:
      server.labels: { zone: b }
monitoring_servers:
  - host: ops
tso_servers:
  - host: pd-1
tidb_servers:
  - host: sql-1
    config:
      labels:
        zone: a
";

/// A topology without its line numbers, and without the case of its hosts. The list of all hosts is
/// left out too: it serves only the renaming, and each judged node has its host.
fn essence(topology: &Topology) -> String {
    let mut topology = Topology { hosts: Default::default(), ..topology.clone() };
    for setting in &mut topology.settings {
        setting.line = 0;
    }
    format!("{topology:#?}").to_lowercase()
}

fn indent_of(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

fn key_of(line: &str) -> &str {
    let (key, _) = line.split_once(':').expect("each line has a key");
    key.trim_start_matches([' ', '-'])
}

/// Changes the file in a way that must not change its meaning.
fn disguise(lines: &mut Vec<String>, prng: &mut Prng) {
    let index = prng.below(lines.len());
    let line = &lines[index];
    let quote = prng.one_of(&["\"", "'"]);
    lines[index] = match prng.below(4) {
        0 => line.replacen(key_of(line), &format!("{quote}{}{quote}", key_of(line)), 1),
        1 => line.replacen(':', " :", 1),
        2 => line.replace("kv-", "KV-").replace("pd-", "Pd-"),
        _ => format!("{line}  # note: {{ see above }}"),
    };

    let (before, after) = prng.one_of(&[
        ("", ""),
        ("---", "..."),
        ("```yaml", "```"),
        ("This is what we run:\n\n~~~", "~~~\n\nIs it safe?"),
        ("[tidb@ops ~]$ tiup cluster show-config prod", "[tidb@ops ~]$ "),
        ("root@ops:~# cat topology.yaml", "root@ops:~# exit\nlogout"),
        ("PS C:\\Users\\dba> type topology.yaml", "PS C:\\Users\\dba>"),
        ("$ cat > topology.yaml <<EOF", "EOF"),
        (
            "$ tiup cluster show-config prod\n\n\
             A new version of cluster is available: v1 -> v2\n\n    \
             To update this component:   tiup update cluster\n",
            "$ tiup cluster list",
        ),
    ]);
    let mut text = format!("{before}\n{}\n{after}", lines.join("\n"));
    // An indented `---` is no longer the mark of a document.
    let margin = if before == "---" { "" } else { prng.one_of(&["", "", "    ", "> ", "> > "]) };
    text = text.lines().map(|line| format!("{margin}{line}\n")).collect();
    *lines = text.lines().map(str::to_owned).collect();
}

/// Misspells or re-cases a key, and returns its new form.
fn change_key(lines: &mut [String], prng: &mut Prng) -> String {
    // The names of labels are the user's own, so no spelling of them is wrong.
    let has_fixed_key = |index: &usize| !["zone", "rack"].contains(&key_of(&lines[*index]));
    let index = prng.one_of(&(0..lines.len()).filter(has_fixed_key).collect::<Vec<_>>());
    let key = key_of(&lines[index]).to_owned();

    let mut letters: Vec<char> = key.chars().collect();
    let at = prng.below(letters.len() - 1);
    match prng.below(6) {
        0 => drop(letters.remove(at + 1)),
        1 => letters.swap(at, at + 1),
        2 => letters.insert(at, 's'),
        3 => letters[at].make_ascii_uppercase(),
        4 => letters = key.to_uppercase().chars().collect(),
        _ if key.contains('_') => letters = key.replace('_', "-").chars().collect(),
        _ => letters = key.replace('-', "_").chars().collect(),
    }
    let changed: String = letters.into_iter().collect();
    lines[index] = lines[index].replacen(&key, &changed, 1);
    changed
}

/// Moves a line to the left or to the right, alone or with the lines below it.
fn change_indentation(lines: &mut [String], prng: &mut Prng) {
    let start = prng.below(lines.len());
    let indent = indent_of(&lines[start]);
    let nested = lines[start + 1..].iter().take_while(|line| indent_of(line) > indent).count();
    let end = start + 1 + prng.one_of(&[0, nested]);
    let shift: isize = prng.one_of(&[-4, -2, -2, -1, 1, 2, 2, 4, 6]);
    for line in &mut lines[start..end] {
        let indent = indent_of(line).saturating_add_signed(shift);
        *line = " ".repeat(indent) + line.trim_start();
    }
}

/// Checks that a damaged file is read like the clean one, or that the result names `culprit` and
/// is no greener.
fn assert_not_silent(text: &str, culprit: &str, clean: &Topology) {
    let topology = match Topology::parse(text) {
        Ok(topology) => topology,
        Err(error) => {
            let message = error.text("t.yaml", Lang::En);
            assert!(message.contains("line"), "{message}\n{text}");
            return;
        }
    };
    let names = |topology: &Topology| -> Vec<String> {
        let settings = topology.settings.iter().map(|setting| setting.name.clone());
        settings.chain(topology.unjudged_sections.clone()).collect()
    };
    let is_named =
        names(&topology).iter().any(|name| name.contains(culprit) && !names(clean).contains(name));
    assert!(is_named || essence(&topology) == essence(clean), "{culprit}\n{text}\n{topology:#?}");

    let [damaged, clean] =
        [&topology, clean].map(|one| TopologyCheck::from_file(one.clone()).survival);
    for row in &damaged.rows {
        let Some(clean_row) = clean.row_like(row) else { continue };
        for cell @ (_, outcome) in row.cells() {
            let is_greener = *outcome == Outcome::Survives && !clean_row.cells().contains(&cell);
            assert!(!is_greener, "{cell:?} in {row:?}\n{text}");
        }
    }
}

/// Checks that the two parts of a file are not taken for one of them.
fn assert_parts_are_noticed(first: &str, second: &str) {
    let mut reader = Reader::default();
    for part in [first, second] {
        reader.read("part.yaml", part.as_bytes()).expect("it is in memory");
    }
    assert_eq!(reader.finish().topology_files.unused().len(), 1, "{first}\n=====\n{second}");
}

mod random {
    use super::*;

    #[test]
    fn damage_to_a_topology_changes_nothing_or_is_named() {
        let clean = Topology::parse(CLEAN).expect("it is valid");
        for seed in seeds::sample(600, 3_000) {
            let prng = &mut Prng::new(seed);
            let mut lines: Vec<String> = CLEAN.lines().map(str::to_owned).collect();
            match seed % 6 {
                0 => {
                    disguise(&mut lines, prng);
                    let text = lines.join(prng.one_of(&["\n", "\r\n"]));
                    let read = Topology::parse(&text).map(|topology| essence(&topology));
                    assert_eq!(read, Ok(essence(&clean)), "{text}");
                }
                1 | 2 => {
                    let key = change_key(&mut lines, prng);
                    assert_not_silent(&lines.join("\n"), &key, &clean);
                }
                3 | 4 => {
                    change_indentation(&mut lines, prng);
                    assert_not_silent(&lines.join("\n"), "", &clean);
                }
                _ => {
                    let at = 1 + prng.below(lines.len() - 1);
                    let (first, second) = (lines[..at].join("\n"), lines[at..].join("\n"));
                    let gap = prng.one_of(&["---", "...", "```\n\n```yaml", "$ cat more.yaml"]);
                    assert_not_silent(&format!("{first}\n{gap}\n{second}"), "", &clean);
                    if indent_of(&lines[at]) == 0 {
                        assert_parts_are_noticed(&first, &second);
                    }
                }
            }
        }
    }
}
