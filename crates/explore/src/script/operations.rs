//! Random everyday operations: TiUP, disks, schedule limits, labels, placement rules, `tikv-ctl`.

use sim::command::MachineCommand;
use sim::ids::{MINUTE, SECOND};
use sim::placement::{Rule, RuleChange, RuleRole};
use sim::setting::{LabelChange, SchedulerKind};
use sim::sorted::SortedMap;
use sim::store::Engine;
use sim::tiup::{NewNode, Nodes, Role, Rolling, TiupAction, node_id};
use sim::{AddOperator, Command, PdCommand, Release, Setting, StoreId};

use super::Script;

impl Script<'_> {
    pub(super) fn operate(&mut self) {
        match self.prng.between(1, 12) {
            1 | 2 => self.scale_in(),
            3 => self.scale_out(),
            4..=6 => self.restart_nodes(),
            7 | 8 => self.fill_disks(),
            9 | 10 => self.tune_scheduling(),
            11 => self.write_rule(),
            _ => self.edit_disk(),
        }
    }

    /// A random store, and the selector by which TiUP addresses its node.
    fn node(&mut self) -> (StoreId, Nodes) {
        let nodes = self.metas().map(|meta| (meta.id, node_id(meta.engine, &meta.address)));
        let nodes: Vec<(StoreId, String)> = nodes.collect();
        let (store, id) = self.prng.one_of(&nodes);
        (store, Nodes::At(vec![id]))
    }

    /// Scales a random store in with TiUP, sometimes with `--force`, and prunes it later.
    fn scale_in(&mut self) {
        let (store, node) = self.node();
        let force = self.prng.once_in(3);
        self.ask(TiupAction::ScaleIn { force }.on(node));
        if force {
            self.stopped.insert(store);
        }
        self.pause(SECOND, 2 * MINUTE);
        self.ask(TiupAction::Prune { force: false }.on(Nodes::All));
    }

    fn scale_out(&mut self) {
        let (engine, port) = self.prng.one_of(&[(Engine::TiKv, 20160), (Engine::TiFlash, 3930)]);
        let address = format!("10.0.9.{}:{port}", self.prng.between(1, 2));
        let zone = self.prng.one_of(&["dc1", "dc2"]).to_owned();
        let labels = SortedMap::from([("zone".to_owned(), zone)]);
        self.ask(TiupAction::ScaleOut(vec![NewNode { engine, address, labels }]).on(Nodes::All));
    }

    /// Restarts or reloads some nodes with TiUP, or upgrades all of them.
    fn restart_nodes(&mut self) {
        let force = self.prng.once_in(3);
        let rolling = Rolling { force, transfer_timeout_s: 60, ..Rolling::default() };
        if self.upgrades && self.prng.once_in(3) {
            let release = self.prng.one_of(&Release::ALL);
            return self.ask(TiupAction::Upgrade(release, rolling).on(Nodes::All));
        }

        let (_, single_node) = self.node();
        let nodes = self.prng.one_of(&[Nodes::All, Nodes::Roles(vec![Role::Tikv]), single_node]);
        let action = self.prng.one_of(&[TiupAction::Restart, TiupAction::Reload(rolling)]);
        self.ask(action.on(nodes));
    }

    /// Fills the disks of random stores to some level, sometimes after resizing them.
    fn fill_disks(&mut self) {
        for store in self.stores() {
            if self.prng.once_in(4) {
                let mib = self.prng.one_of(&[100 << 10, 4 << 20]);
                self.ask(Command::Machine(MachineCommand::ResizeDisk { store, mib }));
            }
            let percent = self.prng.one_of(&[0, 85, 96, 100]);
            self.ask(Command::Machine(MachineCommand::FillDisk { store, percent }));
        }
    }

    /// Changes a schedule limit or a store's label or weight, or pauses a scheduler.
    fn tune_scheduling(&mut self) {
        let store = self.store();
        let limit = self.prng.one_of(&[0, 1, 8]);
        let zone = ("zone".to_owned(), self.prng.one_of(&["dc1", "dc2"]).to_owned());
        let kind = self.prng.one_of(&SchedulerKind::ALL);
        let command = self.prng.one_of(&[
            PdCommand::Set(Setting::LeaderScheduleLimit(limit)),
            PdCommand::Set(Setting::RegionScheduleLimit(limit)),
            PdCommand::Set(Setting::ReplicaScheduleLimit(limit)),
            PdCommand::Set(Setting::LowSpaceRatio(900)),
            PdCommand::SetStoreLabels { store, change: LabelChange::Merge(vec![zone]) },
            PdCommand::SetStoreWeight { store, leader: 2_000, region: 500 },
            PdCommand::PauseScheduler { kind, seconds: 60 },
        ]);
        self.ask(command.into());
    }

    /// Adds a placement rule that asks for one more replica of every Region.
    fn write_rule(&mut self) {
        let role = self.prng.one_of(&[RuleRole::Voter, RuleRole::Follower, RuleRole::Learner]);
        let rule = Rule { id: "extra".to_owned(), role, ..Rule::default_of(1) };
        self.ask(PdCommand::Rules(RuleChange::Set(Box::new(rule))).into());
    }

    /// Stops a store, removes a Region's peer from it, and then uses `tikv-ctl` to tombstone or
    /// recreate the Region on its disk.
    fn edit_disk(&mut self) {
        let store = self.store();
        let region = self.region();
        let force = self.prng.once_in(2);
        self.ask(Command::StopStores(vec![store]));
        self.pause(SECOND, 30 * SECOND);
        self.ask(AddOperator::RemovePeer { region, store }.into());
        self.pause(SECOND, 30 * SECOND);

        let edit = self.prng.one_of(&[
            MachineCommand::Tombstone { store, regions: vec![region], force },
            MachineCommand::RecreateRegion { store, region },
        ]);
        self.ask(Command::Machine(edit));
        if !self.stopped.contains(&store) {
            self.ask(Command::StartStores(vec![store]));
        }
    }
}
