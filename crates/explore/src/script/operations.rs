//! Random everyday operations: TiUP, disks, schedule limits, labels, placement rules, `tikv-ctl`.

use sim::command::MachineCommand;
use sim::ids::{MINUTE, SECOND};
use sim::placement::{Rule, RuleChange, RuleRole};
use sim::setting::{LabelChange, SchedulerKind};
use sim::sorted::SortedMap;
use sim::store::Engine;
use sim::tiup::{NewNode, NodeSelector, Rolling, TiupAction, TiupRole, node_id};
use sim::{AddOperator, Command, PdCommand, Release, Setting, StoreId};

use super::ScriptGenerator;

impl ScriptGenerator<'_> {
    pub(super) fn push_random_operation(&mut self) {
        match self.prng.between(1, 12) {
            1 | 2 => self.scale_in(),
            3 => self.scale_out(),
            4..=6 => self.restart_nodes(),
            7 | 8 => self.fill_disks(),
            9 | 10 => self.tune_scheduling(),
            11 => self.add_placement_rule(),
            _ => self.run_tikv_ctl(),
        }
    }

    /// A random store, and the selector by which TiUP addresses its node.
    fn random_node(&mut self) -> (StoreId, NodeSelector) {
        let nodes = self.known_stores().map(|meta| (meta.id, node_id(meta.engine, &meta.address)));
        let nodes: Vec<(StoreId, String)> = nodes.collect();
        let (store, id) = self.prng.one_of(&nodes);
        (store, NodeSelector::At(vec![id]))
    }

    /// Scales a random store in with TiUP, sometimes with `--force`, and prunes it later.
    fn scale_in(&mut self) {
        let (store, node) = self.random_node();
        let force = self.prng.once_in(3);
        self.push_command(TiupAction::ScaleIn { force }.on(node));
        // A forced scale-in destroys the node at once, without waiting for its Regions to move.
        if force {
            self.stopped.insert(store);
        }
        self.wait_between(SECOND, 2 * MINUTE);
        self.push_command(TiupAction::Prune { force: false }.on(NodeSelector::All));
    }

    fn scale_out(&mut self) {
        let (engine, port) = self.prng.one_of(&[(Engine::TiKv, 20160), (Engine::TiFlash, 3930)]);
        let address = format!("10.0.9.{}:{port}", self.prng.between(1, 2));
        let zone = self.prng.one_of(&["dc1", "dc2"]).to_owned();
        let labels = SortedMap::from([("zone".to_owned(), zone)]);
        self.push_command(
            TiupAction::ScaleOut(vec![NewNode { engine, address, labels }]).on(NodeSelector::All),
        );
    }

    /// Restarts or reloads some nodes with TiUP, or upgrades all of them.
    fn restart_nodes(&mut self) {
        let force = self.prng.once_in(3);
        let rolling = Rolling { force, transfer_timeout_s: 60, ..Rolling::default() };
        if self.allows_upgrades && self.prng.once_in(3) {
            let release = self.prng.one_of(&Release::ALL);
            return self
                .push_command(TiupAction::Upgrade(release.into(), rolling).on(NodeSelector::All));
        }

        let (_, single_node) = self.random_node();
        let nodes = self.prng.one_of(&[
            NodeSelector::All,
            NodeSelector::Roles(vec![TiupRole::Tikv]),
            single_node,
        ]);
        let action = self.prng.one_of(&[TiupAction::Restart, TiupAction::Reload(rolling)]);
        self.push_command(action.on(nodes));
    }

    /// Fills the disks of random stores to some level, sometimes after resizing them.
    fn fill_disks(&mut self) {
        for store in self.random_stores() {
            if self.prng.once_in(4) {
                let mib = self.prng.one_of(&[100 << 10, 4 << 20]); // 100 GiB or 4 TiB
                self.push_command(Command::Machine(MachineCommand::ResizeDisk { store, mib }));
            }
            let percent = self.prng.one_of(&[0, 85, 96, 100]);
            self.push_command(Command::Machine(MachineCommand::FillDisk { store, percent }));
        }
    }

    /// Changes a schedule limit or a store's label or weight, or pauses a scheduler.
    fn tune_scheduling(&mut self) {
        let store = self.random_store();
        let limit = self.prng.one_of(&[0, 1, 8]);
        let zone = ("zone".to_owned(), self.prng.one_of(&["dc1", "dc2"]).to_owned());
        let kind = self.prng.one_of(&SchedulerKind::ALL);
        // Ratios and weights are in thousandths.
        let command = self.prng.one_of(&[
            PdCommand::Set(Setting::LeaderScheduleLimit(limit)),
            PdCommand::Set(Setting::RegionScheduleLimit(limit)),
            PdCommand::Set(Setting::ReplicaScheduleLimit(limit)),
            PdCommand::Set(Setting::LowSpaceRatio(900)),
            PdCommand::SetStoreLabels { store, change: LabelChange::Merge(vec![zone]) },
            PdCommand::SetStoreWeight { store, leader: 2_000, region: 500 },
            PdCommand::PauseScheduler { kind, seconds: 60 },
        ]);
        self.push_command(command.into());
    }

    /// Adds a placement rule that asks for one more replica of every Region.
    fn add_placement_rule(&mut self) {
        let role = self.prng.one_of(&[RuleRole::Voter, RuleRole::Follower, RuleRole::Learner]);
        let rule = Rule { id: "extra".to_owned(), role, ..Rule::pd_default(1) };
        self.push_command(PdCommand::Rules(RuleChange::Set(Box::new(rule))).into());
    }

    /// Stops a store, removes a Region's peer from it, and then uses `tikv-ctl` to tombstone or
    /// recreate the Region on its disk.
    fn run_tikv_ctl(&mut self) {
        let store = self.random_store();
        let region = self.random_region();
        let force = self.prng.once_in(2);
        self.push_command(Command::StopStores(vec![store]));
        self.wait_between(SECOND, 30 * SECOND);
        self.push_command(AddOperator::RemovePeer { region, store }.into());
        self.wait_between(SECOND, 30 * SECOND);

        let edit = self.prng.one_of(&[
            MachineCommand::Tombstone { store, regions: vec![region], force },
            MachineCommand::RecreateRegion { store, region },
        ]);
        self.push_command(Command::Machine(edit));
        // Restart the store, unless an earlier action has left it stopped.
        if !self.stopped.contains(&store) {
            self.push_command(Command::StartStores(vec![store]));
        }
    }
}
