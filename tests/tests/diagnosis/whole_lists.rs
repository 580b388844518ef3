//! "Safe" counts only on lists that are known to be whole, so a filter never improves an answer.

use diagnosis::before::Safety::{Safe, Unknown, Unsafe};
use sim::health::Health;
use tests::{exam, operator};

use super::archives::check_safety;
use super::situation::{FIVE, Situation};

const STOP_MEMBER: &str = "tiup cluster stop prod -N pd-2:2379";
const STOP_STORE: &str = "tiup cluster stop prod -N tikv-1:20160";
const RELOAD: &str = "tiup cluster reload prod -R tikv";
const DISPLAY: &str = "$ tiup cluster display prod";

/// The table of a display with a PD node in each of these states.
fn pd_table(states: &[&str]) -> String {
    let mut table = "ID  Role  Host  Ports  Status\n".to_owned();
    for (state, n) in states.iter().zip(1..) {
        table += &format!("pd-{n}:2379  pd  pd-{n}  2379/2380  {state}\n");
    }
    table + &format!("Total nodes: {}\n", states.len())
}

/// A healthy cluster whose PD members are known only from this file.
fn with_members(file: &str) -> Situation {
    Situation::after(FIVE, "wait 1s").without("health.json").with("members.txt", file)
}

fn not_checked(cluster: &Situation, command: &str) -> Vec<&'static str> {
    let verdict = check_safety(&exam::report(&operator::read(&cluster.files)), command);
    assert_eq!(verdict.safety, Safe, "{verdict:#?}");
    verdict.not_checked.iter().map(|subject| subject.code()).collect()
}

#[test]
fn some_rows_of_tiup_are_not_taken_for_all_members() {
    let all = pd_table(&["Up|L", "Up", "Up", "Down", "Down"]);
    with_members(&format!("{DISPLAY} -R pd\n{all}")).answers(STOP_MEMBER, Unsafe, "2 of its 5");

    let up = pd_table(&["Up|L", "Up", "Up"]);
    let other_role = "tidb-1:4000  tidb  tidb-1  4000/10080  Up\nTotal nodes: 1\n";
    let member = |n| format!(r#"{{"client_urls": ["http://pd-{n}:2379"], "health": true}}"#);
    let members = [1, 2, 3].map(member).join("\n");
    for file in [
        format!("{DISPLAY} | grep -v Down\n{up}"),
        format!("{DISPLAY} -N pd-1:2379,pd-2:2379,pd-3:2379\n{up}"),
        format!("$ tc display prod -N pd-1:2379,pd-2:2379,pd-3:2379\n{up}"),
        format!("$ grep -v Down display.txt\n{up}"),
        format!("{DISPLAY} -R tidb\n{other_role}{DISPLAY} | grep -v Down\n{up}"),
        up.replace("Total nodes: 3", "Total nodes: 5"),
        format!("$ pd-ctl health | jq -c '.[] | select(.health)'\n{members}"),
        members,
    ] {
        let cluster = with_members(&file);
        for command in
            [STOP_MEMBER, STOP_STORE, "pd-ctl member leader resign", "restart host tikv-1"]
        {
            cluster.answers(command, Unknown, "`pd-ctl health`");
        }
        assert_eq!(cluster.health(), Health::Unknown, "{file}");
        assert!(cluster.short().contains("pd-ctl health"), "{}", cluster.short());
        assert_eq!(cluster.masked().health(), Health::Unknown, "{file}");
    }
}

#[test]
fn a_display_without_its_command_line_is_named_as_an_assumption() {
    let up = pd_table(&["Up|L", "Up", "Up"]);
    for (command, is_assumed) in [("", true), (" -R pd", false), (" | tee display.txt", false)] {
        let line = if is_assumed { String::new() } else { format!("{DISPLAY}{command}") };
        let cluster = with_members(&format!("{line}\n{up}"));
        assert_eq!(not_checked(&cluster, STOP_MEMBER).contains(&"pd-members"), is_assumed);
        let masked = not_checked(&cluster.masked(), "pd-ctl member leader resign");
        assert_eq!(masked.contains(&"pd-members"), is_assumed);
    }
}

#[test]
fn an_earlier_masked_file_is_trusted_only_as_far_as_it_proves() {
    let in_format_11 = |file: &str| {
        // A field with an unknown name is ignored.
        let masked = with_members(file).masked().edit(r#""format":16"#, r#""format":11"#);
        let (name, text) = masked.files[0].clone();
        let fields = ["partial_lists", "whole_roles", "are_pd_members_assumed"];
        let text = fields.iter().fold(text, |text, field| text.replace(field, &field[1..]));
        masked.without(&name).with(&name, &text)
    };
    let up = pd_table(&["Up|L", "Up", "Up"]);
    let resign = "pd-ctl member leader resign";

    in_format_11(&format!("{DISPLAY} | grep Up\n{up}")).answers(resign, Unknown, "`pd-ctl health`");
    assert_eq!(
        not_checked(&in_format_11(&format!("{DISPLAY} -R pd\n{up}")), resign),
        ["pd-members"]
    );
}

#[test]
fn a_partial_display_counts_only_against_commands_that_reach_other_nodes() {
    let cluster = Situation::after(FIVE, "wait 1s").with_display("| grep Up");
    for command in [RELOAD, "tiup cluster start prod -R tikv", "restart host tikv-1"] {
        cluster.answers(command, Unknown, "`tiup cluster display` is filtered");
    }
    assert!(not_checked(&cluster, STOP_MEMBER).contains(&"other-nodes"));
    cluster.answers("pd-ctl store delete 1", Safe, "");
}

#[test]
fn a_display_that_lacks_a_role_may_be_filtered_without_its_command_line() {
    let tikv: String =
        (1..=3).map(|n| format!("tikv-{n}:20160  tikv  tikv-{n}  20160/20180  Up\n")).collect();
    let pd: String = (1..=3).map(|n| format!("pd-{n}:2379  pd  pd-{n}  2379/2380  Up\n")).collect();
    let tidb = "tidb-1:4000  tidb  tidb-1  4000/10080  Up\n";
    let showing = |rows: &str| {
        let table = format!("{rows}Total nodes: {}\n", rows.lines().count());
        Situation::after("store 1,2,3 tikv\ntable db.t regions 2", "wait 1s").with("nodes", &table)
    };

    for command in ["ssh tikv-1 sudo reboot", "tiup cluster upgrade prod v8.5.5"] {
        showing(&tikv).answers(command, Unknown, "`tiup cluster display` is filtered");
        assert!(not_checked(&showing(&format!("{pd}{tikv}")), command).contains(&"other-roles"));
        let whole = showing(&format!("{pd}{tikv}{tidb}"));
        assert!(!not_checked(&whole, command).contains(&"other-roles"));
    }
    assert!(!not_checked(&showing(&format!("{pd}{tikv}")), STOP_STORE).contains(&"other-roles"));
}

#[test]
fn a_filtered_list_is_worse_than_a_missing_one_if_the_answer_depends_on_it() {
    let delete = "pd-ctl store delete 1";
    for (file, filtered, command, request) in [
        ("scheduler.json", "scheduler show | grep balance", RELOAD, "`pd-ctl scheduler show`"),
        ("config.json", "config show | grep max-replicas", delete, "`pd-ctl config show`"),
        ("", "scheduler show --status paused | grep hot", RELOAD, "--status paused"),
        ("", "store check Tombstone | grep tiflash", RELOAD, "check Tombstone"),
    ] {
        let missing = Situation::after(FIVE, "wait 1s").without(file).without("evict-leader.json");
        missing.answers(command, Safe, "");
        let cluster = missing.with("paste", &format!("$ pd-ctl {filtered}\n"));
        cluster.answers(command, Unknown, request).answers(STOP_STORE, Safe, "");
    }
}

#[test]
fn stores_and_regions_without_their_marks_allow_no_safe_answer() {
    for (file, program, words) in [
        ("store.json", ".stores[]", "The list of stores in the files may be incomplete"),
        ("store.json", ".stores[] | select(.store.state_name == \"Up\")", "not show all stores"),
        ("region.json", "del(.regions[].pending_peers)", "down and pending peers"),
    ] {
        let cluster = Situation::after(FIVE, "wait 1s");
        let (_, whole) = cluster.files.iter().find(|(name, _)| name == file).expect(file);
        let output = format!("$ jq '{program}' {file}\n{}", jq::filter(whole, program));
        cluster.without(file).with(file, &output).answers(STOP_STORE, Unknown, words);
    }
}

mod random {
    use super::super::recorded_steps;
    use super::*;

    /// A way to filter the list in a recorded file: its command, and what that prints.
    type Filter = fn(&str) -> (String, String);

    const TIUP: &str = "tiup cluster display regionscope";

    fn grep(command: &str, text: &str, keeps: impl Fn(&str) -> bool) -> (String, String) {
        (command.to_owned(), text.split_inclusive('\n').filter(|line| keeps(line)).collect())
    }

    /// The command and output of a display whose `flag`, `-N` or `-R`, keeps only some rows.
    fn some_rows(text: &str, flag: &str, keeps: impl Fn(&str) -> bool) -> (String, String) {
        let (above, _total) = text.split_once("Total nodes").expect("it is whole");
        let is_row = |line: &&str| line.contains("linux/");
        let head: String = above.split_inclusive('\n').filter(|line| !is_row(line)).collect();
        let rows: Vec<_> = above.lines().filter(is_row).filter(|row| keeps(row)).collect();
        let ids: Vec<_> = rows.iter().filter_map(|row| row.split(' ').next()).collect();
        let flag = flag.replace("IDS", &ids.join(","));
        (
            format!("{TIUP} {flag}"),
            format!("{head}{}\nTotal nodes: {}\n", rows.join("\n"), rows.len()),
        )
    }

    fn jq(command: &str, text: &str, program: &str) -> (String, String) {
        (format!("pd-ctl {command} | jq '{program}'"), jq::filter(text, program))
    }

    const UP_STORES: &str =
        r#".stores |= map(select(.store.state_name == "Up")) | .count = (.stores | length)"#;

    const FILTERS: [(&str, Filter); 10] = [
        ("display.txt", |text| grep(&format!("{TIUP} | grep Up"), text, |row| row.contains("Up"))),
        ("display.txt", |text| {
            grep(&format!("{TIUP} | grep -v Down"), text, |row| !row.contains("Down"))
        }),
        ("display.txt", |text| some_rows(text, "-N IDS", |row| row.contains(" Up"))),
        ("display.txt", |text| some_rows(text, "-R tikv", |row| row.contains(" tikv "))),
        ("store.json", |text| ("pd-ctl store --state Up".to_owned(), jq::filter(text, UP_STORES))),
        ("store.json", |text| {
            jq("store", text, r#".stores[] | select(.store.state_name == "Up")"#)
        }),
        ("store-tombstone.json", |text| jq("store check Tombstone", text, ".stores[1:] | .[]")),
        ("region.json", |text| jq("region", text, ".regions[] | select(.down_peers == null)")),
        ("region.json", |text| jq("region", text, "del(.regions[].down_peers)")),
        ("health.json", |text| jq("health", text, ".[] | select(.health)")),
    ];

    /// The commands of `--before`, for the whole cluster and for each node of a display.
    fn commands(display: &str) -> Vec<String> {
        let mut commands = vec![
            "pd-ctl member leader resign".to_owned(),
            "pd-ctl store remove-tombstone".to_owned(),
            "tiup cluster upgrade regionscope v8.5.8".to_owned(),
        ];
        for verb in ["prune", "start", "reload", "start -R tikv", "start -R pd", "reload -R pd"] {
            commands.push(format!("tiup cluster {verb} regionscope"));
        }
        let rows = display.lines().filter(|line| line.contains("linux/"));
        for node in rows.filter_map(|row| row.split(' ').next()) {
            for verb in ["stop", "start", "restart", "reload", "scale-in"] {
                commands.push(format!("tiup cluster {verb} regionscope -N {node}"));
            }
        }
        commands
    }

    #[test]
    fn a_filter_in_view_never_makes_a_command_safe() {
        let mut states = recorded_steps::folders();
        states.retain(|folder| folder.starts_with("tiup/"));
        let states: Vec<_> = states.into_iter().collect();
        let case_count = (states.len() * FILTERS.len() * 2) as u64;

        let mut faults = Vec::new();
        let mut refused_count = 0;
        for seed in seeds::sample(60, case_count) {
            // A prime stride spreads a few seeds over all states, filters and sets of files.
            let case = (seed * 101 % case_count) as usize;
            let (state, case) = (states[case % states.len()], case / states.len());
            let (name, filter) = FILTERS[case % FILTERS.len()];
            let mut files = recorded_steps::texts(state);
            // Often, only one tool was asked for PD's members.
            if case >= FILTERS.len() {
                let second_source =
                    if name == "health.json" { "display.txt" } else { "health.json" };
                files.retain(|(file, _)| file != second_source && file != "member.json");
            }
            let Some(index) = files.iter().position(|(file, _)| file == name) else { continue };

            let whole = operator::read(&files);
            let (command, output) = filter(&files[index].1);
            files[index].1 = format!("$ {command}\n{output}\n");
            let filtered = operator::read(&files);
            let (whole, filtered) = (exam::report(&whole), exam::report(&filtered));

            let texts = recorded_steps::texts(state);
            let (_, display) = texts.iter().find(|(file, _)| file == "display.txt").expect(state);
            for asked in
                commands(display).iter().filter(|asked| check_safety(&whole, asked).safety != Safe)
            {
                refused_count += 1;
                if check_safety(&filtered, asked).safety == Safe {
                    faults.push(format!("seed {seed}: {state}, `{command}`: {asked}"));
                }
            }
        }
        assert!(refused_count > 0 && faults.is_empty(), "{}", faults.join("\n"));
    }
}
