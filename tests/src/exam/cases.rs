//! Random clusters, each with one injected fault or none.

use scenario::{ClusterConfig, Run};
use sim::Release;
use sim::health::Code;
use sim::prng::Prng;

use super::troubles::list;
use crate::console::type_line;
use crate::operator;
use crate::script::cluster_of;

pub(super) const RELEASES: [Release; 8] = [
    Release::V6_5_0,
    Release::V6_5_10,
    Release::V7_1_6,
    Release::V7_5_7,
    Release::V8_1_1,
    Release::V8_5_2,
    Release::V8_5_7,
    Release::V8_5_8,
];

/// A kind of fault that is only in the saved files: all members of the simulated PD have started.
const UNSTARTED: &str = "a PD member has never started";

/// A cluster, and what happens to it.
#[derive(Clone, Debug)]
pub struct Case {
    /// The seed, the release and the kind of fault.
    pub name: String,
    /// The codes of which one has to be reported. Empty if no fault was injected.
    pub expected: &'static [Code],
    pub tikv: Vec<u64>,
    pub tiflash: Vec<u64>,
    /// The tables, each with the TiFlash replicas that it has at the start.
    pub tables: Vec<(String, u64)>,
    seed: u64,
    release: Release,
    setup: String,
    lines: Vec<String>,
}

impl Case {
    /// The case of a seed. A fifth of them have no fault.
    pub fn from_seed(seed: u64) -> Case {
        let mut prng = Prng::new(seed);
        let (mut case, has_zones) = Case::healthy(seed, &mut prng, &RELEASES);
        let is_routine = prng.once_in(4);
        let (kind, expected, lines) = match seed % 10 {
            3 => case.fault_beside_raft(&mut prng),
            6 => case.quiet_fault(&mut prng),
            _ if is_routine => case.routine(&mut prng),
            _ => case.any_fault(&mut prng, has_zones),
        };
        case.inject(kind, &lines);
        Case { expected, ..case }
    }

    /// Two stores are cut off together, given up, and reconnected. Nobody stops them, but their old
    /// data can make them crash, so no code is expected in every case.
    pub fn with_returning_stores(seed: u64) -> Case {
        let mut prng = Prng::new(seed);
        let (mut case, _) = Case::healthy(seed, &mut prng, &RELEASES);
        let cut = prng.some_of(&case.tikv, 2);
        let mut others = [case.tikv.clone(), case.tiflash.clone()].concat();
        others.retain(|id| !cut.contains(id));

        let (cut, others) = (list(&cut), list(&others));
        let lines = format!(
            "cut {cut} {others}; cut {cut} pd; wait 1m; pd-ctl unsafe remove-failed-stores {cut}; \
             wait until recovery finished for at most 3m; heal"
        );
        case.inject("given-up stores were only cut off", &lines);
        case
    }

    /// A random cluster of one of the `releases`, and whether its stores are in zones.
    pub(super) fn healthy(seed: u64, prng: &mut Prng, releases: &[Release]) -> (Case, bool) {
        let tikv: Vec<u64> = (1..=prng.between(3, 6)).collect();
        let tiflash: Vec<u64> = (101..101 + prng.between(0, 2)).collect();
        let table = |nth| (format!("db.t{nth}"), prng.between(0, tiflash.len() as u64));
        let tables: Vec<(String, u64)> = (1..=2).map(table).collect();
        let has_zones = prng.once_in(2);

        let mut setup = Vec::new();
        for id in &tikv {
            let zone = if has_zones { format!(" zone z{}", id % 3) } else { String::new() };
            // The last store may share its machine with the first.
            let shares_machine = *id == tikv.len() as u64 && prng.once_in(3);
            let address = if shares_machine {
                "10.0.0.1:20161".to_owned()
            } else {
                format!("10.0.0.{id}:20160")
            };
            setup.push(format!("store {id} tikv{zone} address {address}"));
        }
        setup.extend(
            tiflash.iter().map(|id| format!("store {id} tiflash address 10.0.0.{id}:3930")),
        );
        for (name, replicas) in &tables {
            let tiflash = if *replicas > 0 {
                format!(" tiflash {replicas} available")
            } else {
                String::new()
            };
            setup.push(format!("table {name}{tiflash} regions {}", prng.between(1, 3)));
        }

        let mut lines: Vec<String> =
            ["load all 1/s", "wait 12s", "load off"].map(str::to_owned).into();
        if has_zones {
            lines.push("pd-ctl config set location-labels zone".to_owned());
        }
        let release = prng.one_of(releases);
        let setup = setup.join("\n");
        let case = Case {
            name: String::new(),
            expected: &[],
            tikv,
            tiflash,
            tables,
            seed,
            release,
            setup,
            lines,
        };
        (case, has_zones)
    }

    /// Moves a TiKV store to the machine of a member of PD, unless it shares that of another store.
    pub(super) fn move_to_member(&mut self, store: u64, member: u64) {
        let address = format!("10.0.0.{store}:20160");
        self.setup = self.setup.replace(&address, &format!("pd-{member}:20160"));
    }

    /// Adds a fault of this `kind`, whose commands have `; ` between them, and lets it settle.
    pub(super) fn inject(&mut self, kind: &str, lines: &str) {
        self.lines.extend(lines.split("; ").map(str::to_owned));
        self.lines.push("wait 70s".to_owned());
        self.name = format!("seed {}, {}, {kind}", self.seed, self.release);
    }

    /// The cluster after the fault has settled.
    pub fn run(&self) -> Run {
        let configs = [ClusterConfig::from_release(self.release)];
        let run = Run::new(cluster_of("exam", &self.setup), &configs, Some(self.seed));
        let mut run = run.expect("the cluster is whole");
        for line in &self.lines {
            type_line(&mut run, line);
        }
        run
    }

    /// How many members PD lists that have never started.
    pub fn unstarted_members(&self) -> usize {
        usize::from(self.name.ends_with(UNSTARTED))
    }

    /// The tools' current output for the case's cluster, with the unstarted member of PD added.
    pub fn files(&self, run: &mut Run) -> Vec<(String, String)> {
        let mut files = operator::files(run);
        let member = r#"[{"name":"","member_id":7,"client_urls":null,"health":false},"#;
        for (_, text) in files.iter_mut().filter(|(name, _)| name == "health.json") {
            *text = text.replacen('[', member, self.unstarted_members());
        }
        files
    }

    /// The cluster and the commands, to try the case in the console.
    pub fn script(&self) -> String {
        let Case { seed, release, setup, lines, .. } = self;
        let lines = lines.join("\n    ");
        format!("scenario exam\nseed {seed}\nreleases {release}\n{setup}\nstep\n    {lines}\n")
    }

    /// Commands that give PD work, with `; ` between them. They end before PD has done it.
    pub fn work(&self, prng: &mut Prng) -> String {
        let stores = prng.some_of(&self.tikv, 2);
        let a = stores[0];
        let b = stores[1];
        match prng.between(0, 2) {
            0 => format!("pd-ctl store delete {a}; wait 1s"),
            1 => format!("ALTER TABLE db.t1 SET TIFLASH REPLICA {}; wait 1s", prng.between(1, 2)),
            _ => format!(
                "stop store {a},{b}; wait 30s; pd-ctl unsafe remove-failed-stores {a},{b}; wait 5s"
            ),
        }
    }

    /// Everyday work that leaves traces in the files, and no fault.
    fn routine(&self, prng: &mut Prng) -> Injection {
        let store = prng.one_of(&self.tikv);
        let lines = match prng.between(0, 3) {
            0 => format!("stop store {store}; wait 1m; start store {store}; wait 2m"),
            1 => "add store 50 tikv; wait 5m".to_owned(),
            2 => "pd-ctl member leader resign; wait 2m".to_owned(),
            _ => "wait 1s".to_owned(),
        };
        ("no fault", &[], lines)
    }

    /// A fault of PD's members or of a store's machine. Every tenth seed has the next kind.
    fn fault_beside_raft(&self, prng: &mut Prng) -> Injection {
        let store = prng.one_of(&self.tikv);
        let members = prng.some_of(&[1, 2, 3], 2);
        match self.seed / 10 % 4 {
            0 => (
                "a PD member is lost",
                &[Code::PdMemberDown],
                format!("stop pd {}; wait 2m", members[0]),
            ),
            1 => {
                let lines = format!("stop pd {}; wait 20s; stop pd {}", members[0], members[1]);
                ("PD loses its majority", &[Code::PdNoMajority], lines)
            }
            2 => {
                // systemd starts the process again, which finds an empty directory.
                let lines =
                    format!("stop store {store}; unmount disk of {store}; start store {store}");
                ("a disk is not mounted", &[Code::StartRefused], lines)
            }
            _ => ("a store is slow", &[Code::StoreSlow], format!("slow disk of {store} by 600ms")),
        }
    }

    /// A fault that leaves every store Up and every Region complete. The kinds come in turn.
    fn quiet_fault(&self, prng: &mut Prng) -> Injection {
        let store = prng.one_of(&self.tikv);
        match self.seed / 10 % 3 {
            0 => {
                let lines = format!("slow disk of {store} by {}s; wait 1m", prng.between(15, 30));
                ("a store is too slow to vote", &[Code::StoreSlow], lines)
            }
            1 => {
                let lines = format!("fill disk of {store} to {}%; wait 12m", prng.between(82, 94));
                ("other data fills a disk", &[Code::LowSpace], lines)
            }
            _ => (UNSTARTED, &[Code::PdMemberDown], "wait 1s".to_owned()),
        }
    }

    /// A random fault that fits the cluster.
    pub(super) fn any_fault(&self, prng: &mut Prng, has_zones: bool) -> Injection {
        loop {
            if let Some(injection) = self.fault(prng, has_zones) {
                return injection;
            }
        }
    }

    /// A random fault; `None` if the one that was drawn does not fit the cluster.
    fn fault(&self, prng: &mut Prng, has_zones: bool) -> Option<Injection> {
        let [a, b] = prng.some_of(&self.tikv, 2)[..] else { return None };
        let spare = self.tikv.len() - 3;
        let replicated = self.tables.iter().any(|(_, replicas)| *replicas > 0);
        let down = prng.one_of(&["wait 30s", "wait 11m"]);
        let lose = format!("stop store {a},{b}; lose disk of {a}; lose disk of {b}; wait 30s");
        let recover = format!("pd-ctl unsafe remove-failed-stores {a},{b}");
        let others: Vec<String> =
            self.tikv.iter().filter(|id| ![a, b].contains(id)).map(u64::to_string).collect();
        let finish = "wait until recovery finished for at most 3m";
        Some(match prng.between(0, 19) {
            0 => ("a store stops", &[Code::StoreDown], format!("stop store {a}; {down}")),
            1 => (
                "a store is lost",
                &[Code::StoreDown],
                format!("stop store {a}; lose disk of {a}; {down}"),
            ),
            2 => (
                "two stores stop",
                &[Code::NoMajority, Code::StoreDown],
                format!("stop store {a},{b}; {down}"),
            ),
            3 => ("two stores are lost", &[Code::NoMajority, Code::StoreDown], lose),
            4 if replicated => {
                ("TiFlash stops", &[Code::StoreDown], format!("stop store 101; {down}"))
            }
            5 if spare == 0 && !self.tiflash.is_empty() => {
                ("too few stores", &[Code::StoreOffline], format!("pd-ctl store delete {a}"))
            }
            6 if has_zones && (1..3).contains(&spare) => {
                let lines =
                    "pd-ctl config set isolation-level zone; pd-ctl store delete 3; wait 2m";
                ("a zone is scaled in", &[Code::StoreOffline], lines.to_owned())
            }
            7 if spare == 1 => {
                let fills = self
                    .tikv
                    .iter()
                    .filter(|id| **id != a)
                    .map(|id| format!("fill disk of {id} to 100%"));
                let fills = fills.take(prng.between(1, 3) as usize).collect::<Vec<_>>().join("; ");
                (
                    "a scale-in meets full disks",
                    &[Code::DiskFull],
                    format!("{fills}; wait 15s; pd-ctl store delete {a}"),
                )
            }
            8 if spare > 0 => {
                let lines =
                    format!("pd-ctl config set replica-schedule-limit 0; pd-ctl store delete {a}");
                ("a scale-in meets a limit", &[Code::LimitZero], lines)
            }
            9 => {
                let limit = prng.one_of(&["leader", "region", "replica"]);
                (
                    "a limit is 0",
                    &[Code::LimitZero],
                    format!("pd-ctl config set {limit}-schedule-limit 0"),
                )
            }
            10 => (
                "evict-leader",
                &[Code::EvictLeader],
                format!("pd-ctl scheduler add evict-leader-scheduler {a}"),
            ),
            11 => ("a disk is full", &[Code::DiskFull], format!("fill disk of {a} to 97%")),
            12 if !self.tiflash.is_empty() => {
                let count = self.tiflash.len() + 1;
                (
                    "too many TiFlash replicas",
                    &[Code::TiflashMissing],
                    format!("ALTER TABLE db.t1 SET TIFLASH REPLICA {count}"),
                )
            }
            13 if replicated && spare < 2 => {
                // TiFlash gets writes that the surviving voters lack, as in tikv#18440.
                let behind = format!(
                    "load all 1/s; wait 3s; delay {a},{b} {} 2s; wait 2s",
                    others.join(",")
                );
                let lines =
                    format!("{behind}; {lose}; load off; heal; {recover}; {finish}; {down}");
                let codes = &[
                    Code::DeadLearner,
                    Code::FewReplicas,
                    Code::RecoveryHangs,
                    Code::RecoveryFailed,
                ];
                ("tikv#18440", codes, lines)
            }
            14 if spare > 1 => {
                let third = &others[0];
                let lines = format!("{lose}; stop store {third}; wait 30s; {recover}; wait 1m");
                ("a recovery misses a store", &[Code::RecoveryHangs], lines)
            }
            15 if spare < 2 => (
                "few stores after a recovery",
                &[Code::FewReplicas],
                format!("{lose}; {recover}; {finish}; wait 1m"),
            ),
            16 if spare > 0 && self.release != Release::V8_5_7 => {
                let erase = format!(
                    "pd-ctl store delete {a}; wait until store {a} is Tombstone for at most 10m"
                );
                let lines = format!(
                    "{erase}; pd-ctl store remove-tombstone; wait 1m; stop store {a}; wait 1m"
                );
                ("a lookup loop", &[Code::AddressLookup], lines)
            }
            17 => {
                let lines = format!(
                    "cut {a} {b},{}; load all 1/s; wait 30s; load off; wait 11m",
                    others.join(",")
                );
                ("a store is cut off", &[Code::DownPeer, Code::NetworkFault], lines)
            }
            18 => (
                "scheduling is halted",
                &[Code::SchedulingHalted],
                "pd-ctl config set halt-scheduling true".to_owned(),
            ),
            19 if self
                .tables
                .iter()
                .any(|(_, replicas)| *replicas == self.tiflash.len() as u64 && *replicas > 0) =>
            {
                (
                    "TiFlash is scaled in",
                    &[Code::StoreOffline],
                    "pd-ctl store delete 101".to_owned(),
                )
            }
            _ => return None,
        })
    }
}

/// The kind of a fault, the codes that name it, and its commands with `; ` between them.
pub(super) type Injection = (&'static str, &'static [Code], String);
