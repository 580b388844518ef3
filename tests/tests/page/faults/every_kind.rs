//! Plays every fault of the simulator, of pd-ctl and of TiUP in the playground, alone and in pairs.
//! Wherever one does harm, the screen names it, and the filled button ends the harm or says that
//! nothing can. "What helps" begins with the button's repair.

use anyhow::{Result, ensure};
use commands::CommandTool;
use scenario::ClusterTarget;
use sim::ids::MINUTE;
use sim::prng::Prng;

use super::follow::{check_each_seed, check_wording, follow_button, is_harmed};
use super::*;

/// TiKV 1 leads the Region that clients write to, and TiKV 2 follows.
const STORES: &[&str] = &["1", "2", "503"];
const STORES_AND_PD: &[&str] = &["1", "2", "503", "pd"];
const ONCE: &[&str] = &[""];

/// A command that can do harm.
struct FaultKind {
    /// The command's fixed words in the grammar.
    words: &'static str,
    /// The lines to type. `TARGET` stands for one of `targets`, and `OTHERS` for all other stores.
    lines: &'static str,
    targets: &'static [&'static str],
    /// The screen names the fault if it has one of these phrases.
    phrases: &'static [&'static str],
}

const fn kind(
    words: &'static str,
    lines: &'static str,
    targets: &'static [&'static str],
    phrases: &'static [&'static str],
) -> FaultKind {
    FaultKind { words, lines, targets, phrases }
}

const FAULT_KINDS: &[FaultKind] = &[
    kind("stop store", "stop store TARGET", STORES, &["stopped"]),
    kind("restart store", "restart store TARGET", STORES, &["restart"]),
    kind(
        "lose disk of",
        "stop store TARGET; lose disk of TARGET",
        STORES,
        &["lost its disk", "lost their disks"],
    ),
    kind("lose machine of", "lose machine of TARGET", STORES, &["for good"]),
    kind("unmount disk of", "stop store TARGET; unmount disk of TARGET", STORES, &["mounted"]),
    kind("fill disk of", "fill disk of TARGET", STORES, &["full", "low on"]),
    kind("resize disk of", "resize disk of TARGET to 1GiB", STORES, &["full", "low on"]),
    kind("pause store", "pause store TARGET", STORES, &["froze"]),
    kind("pause apply of", "pause apply of TARGET", STORES, &["applying", "applies no"]),
    kind("slow disk of", "slow disk of TARGET by 30s", STORES, &["slow", "takes 30000 ms"]),
    kind("skew clock of", "skew clock of TARGET by 1m", STORES, &["clock"]),
    kind("cut", "cut OTHERS TARGET", STORES_AND_PD, &["cut off"]),
    kind("cut", "cut OTHERS -> TARGET", STORES, &["no longer arrive", "cannot reach"]),
    kind("delay", "delay OTHERS TARGET 60s", STORES, &["longer"]),
    kind("drop", "drop OTHERS TARGET", STORES, &["dropped"]),
    kind("drop", "drop MsgAppend OTHERS TARGET", STORES, &["dropped"]),
    kind("drop", "drop 50% TARGET OTHERS", STORES, &["dropped"]),
    kind("duplicate", "duplicate OTHERS TARGET", STORES, &["twice"]),
    kind("reorder", "reorder OTHERS TARGET", STORES, &["out of order"]),
    kind("stop pd", "stop pd TARGET", &["", "1", "1,2"], &["stopped"]),
    kind("lose pd leader", "lose pd leader", ONCE, &["leads PD"]),
    kind("lose pd machine", "lose pd machine TARGET", &["1", "1,2"], &["for good"]),
    kind("lose pd disks", "stop pd; lose pd disks; start pd", ONCE, &["cluster's ID"]),
    kind("store delete", "pd-ctl store delete 503", ONCE, &["scaled in", "other store"]),
    kind(
        "scheduler add evict-leader-scheduler",
        "pd-ctl scheduler add evict-leader-scheduler 1",
        ONCE,
        &["evict", "leaders off"],
    ),
    kind("config set halt-scheduling", "pd-ctl config set halt-scheduling true", ONCE, &["halted"]),
    kind(
        "config set replica-schedule-limit",
        "pd-ctl config set replica-schedule-limit 0",
        ONCE,
        &["limit"],
    ),
    kind("config set max-replicas", "pd-ctl config set max-replicas 4", ONCE, &["for 4 replicas"]),
    kind(
        "config placement-rules rule-bundle delete",
        "pd-ctl config placement-rules rule-bundle delete tiflash",
        ONCE,
        &["rule is missing"],
    ),
    kind("tiup cluster stop", "tiup cluster stop regionscope -R tiflash", ONCE, &["stopped"]),
    kind(
        "tiup cluster scale-in",
        "tiup cluster scale-in regionscope -N 10.0.1.52:3930 --force",
        ONCE,
        &["removed", "only 1 TiFlash store"],
    ),
];

/// Why each other command is no fault of its own. A command has its fixed words here, and `*`
/// stands for any further ones.
const NO_FAULTS: &[(&str, &str)] = &[
    (
        "it only reads or waits",
        "wait *, faults, precheck, alerts, metrics *, help, store, store check, region *, \
         operator show, operator check, config show *, cluster, label, member, member leader \
         show, health, scheduler show, config placement-rules show, config placement-rules \
         rule-group show, config placement-rules rule-bundle get, config placement-rules \
         rule-bundle load, unsafe remove-failed-stores show, tiup cluster display, tiup cluster \
         audit",
    ),
    ("it drives clients or tests", "load *, read *, query *, tikv-test *"),
    (
        "it ends a fault, or belongs to a cure",
        "start *, add *, deploy *, mount *, resume *, heal *, store cancel-delete, store \
         remove-tombstone, unsafe remove-failed-stores *, member delete *, tiup cluster start, \
         tiup cluster scale-out, tiup cluster prune",
    ),
    (
        "PD undoes or completes it by itself",
        "operator add *, operator remove, member leader resign",
    ),
    (
        "it only steers where and how fast PD moves replicas and leaders",
        "store label, store weight, store limit, scheduler add balance-leader-scheduler, \
         scheduler add balance-region-scheduler, scheduler remove, scheduler pause, scheduler \
         resume, scheduler config *, config set *",
    ),
    (
        "its harm is that of a missing rule or of too few stores, which are played",
        "config placement-rules *",
    ),
    (
        "it stops or restarts stores, which is played",
        "tiup cluster restart, tiup cluster reload, tiup cluster upgrade, tiup cluster exec",
    ),
];

impl FaultKind {
    fn lines_at(&self, target: &str, stores: &[&str]) -> String {
        let mut others = stores.to_vec();
        others.retain(|store| *store != target);
        self.lines.replace("TARGET", target).replace("OTHERS", &others.join(","))
    }
}

/// The lines of a fault of any kind at one of these `stores`.
pub(super) fn random_store_fault(stores: &[&str], random: &mut Prng) -> String {
    let kinds: Vec<_> = FAULT_KINDS.iter().filter(|kind| kind.targets.contains(&"503")).collect();
    random.one_of(&kinds).lines_at(random.one_of(stores), stores)
}

/// One kind of fault at one of its targets.
#[derive(Clone, Copy)]
struct Fault {
    kind: &'static FaultKind,
    target: &'static str,
}

impl Fault {
    fn all() -> Vec<Fault> {
        let of_kind = |kind: &'static FaultKind| {
            kind.targets.iter().map(move |target| Fault { kind, target })
        };
        FAULT_KINDS.iter().flat_map(of_kind).collect()
    }

    fn lines(self) -> String {
        self.kind.lines_at(self.target, &["1", "2", "5", "502", "503"])
    }

    fn is_named_in(self, words: &str) -> bool {
        self.kind.phrases.iter().any(|phrase| words.contains(phrase))
    }
}

/// Checks that the narrator names a single fault, and that *Why?* names all the `harmful` ones.
fn check_explanation(screen: &mut Screen, faults: &[Fault], harmful: &[Fault]) -> Result<()> {
    let (words, why) = (screen.words(), screen.ask_why());
    // After two actions, the narrator tells the second, which may have done no harm.
    if let [fault] = faults {
        ensure!(fault.is_named_in(&words), "the fault is not in “{words}”");
    }
    for fault in harmful {
        ensure!(fault.is_named_in(&why), "Why? lacks `{}`: “{why}”", fault.lines());
    }
    [words, why, verdict(screen)].iter().try_for_each(|text| check_wording(text))
}

/// Plays the faults together, and looks after `minutes`. Returns whether they have done harm.
fn play(faults: &[Fault], harmful: &[Fault], minutes: u64) -> Result<bool> {
    let mut screen = Screen::playground();
    screen.enter(&faults[0].lines());
    // A fault can rule the next one out, as a stopped PD does the loss of its leader.
    for fault in &faults[1..] {
        let lines = fault.lines();
        let requests = lines.split("; ").map(|line| scenario::parse(line).expect("it is valid"));
        if !screen.issue(requests, ClusterTarget::All).is_empty() {
            return Ok(false);
        }
    }
    screen.wait(minutes * MINUTE);
    if !is_harmed(&screen) {
        return Ok(false);
    }
    check_explanation(&mut screen, faults, harmful)?;
    follow_button(&mut screen)?;
    Ok(true)
}

#[test]
fn the_list_has_every_fault_of_the_grammar() {
    // SQL changes only tables. A host's shell has other names for the simulator's faults.
    let tools = [CommandTool::Simulator, CommandTool::PdCtl, CommandTool::Tiup];
    let syntaxes = commands::all_syntaxes().filter(|syntax| tools.contains(&syntax.tool()));
    let mut missing: Vec<_> = syntaxes.map(|syntax| syntax.words).collect();
    missing.retain(|words| FAULT_KINDS.iter().all(|kind| kind.words != *words));
    for listed in NO_FAULTS.iter().flat_map(|(_reason, commands)| commands.split(", ")) {
        missing.retain(|words| match listed.strip_suffix('*') {
            Some(start) => !format!("{words} ").starts_with(start),
            None => *words != listed,
        });
    }

    assert_eq!(missing, [""; 0], "add these to FAULT_KINDS or to NO_FAULTS");
}

mod slow {
    use super::*;

    #[test]
    fn each_fault_that_does_harm_is_named_and_repaired() {
        let mut failures = Vec::new();
        let mut harm_count = 0;
        for fault in Fault::all() {
            for minutes in [2, 15] {
                match play(&[fault], &[fault], minutes) {
                    Ok(has_harmed) => harm_count += usize::from(has_harmed),
                    Err(error) => {
                        failures.push(format!("{}, {minutes}m: {error:#}", fault.lines()))
                    }
                }
            }
        }
        assert!(failures.is_empty(), "{}", failures.join("\n"));
        assert!(harm_count > Fault::all().len(), "only {harm_count} looks have met harm");
    }
}

mod random {
    use anyhow::Context;

    use super::*;

    #[test]
    fn two_faults_together_are_named_and_repaired() {
        check_each_seed(seeds::range(40), |random| {
            let mut faults = Fault::all();
            let first = random.one_of(&faults);
            // A second fault of the same store or of PD could hide the first.
            let is_of_pd = |fault: &Fault| fault.lines().contains(" pd");
            faults.retain(|other| {
                other.target != first.target && !(is_of_pd(other) && is_of_pd(&first))
            });
            let pair = [first, random.one_of(&faults)];
            let minutes = random.one_of(&[2, 15]);
            let mut harmful = pair.to_vec();
            // A pause ends with its process, which TiUP stops on every TiFlash store.
            let pauses_tiflash = first.kind.words.starts_with("pause") && first.target == "503";
            if pauses_tiflash && pair[1].kind.words == "tiup cluster stop" {
                harmful.remove(0);
            }
            harmful
                .retain(|fault| is_harmed(&after(&format!("{}; wait {minutes}m", fault.lines()))));

            let lines = pair.map(Fault::lines).join("; ");
            play(&pair, &harmful, minutes).map(drop).context(format!("{lines}; wait {minutes}m"))
        });
    }
}
