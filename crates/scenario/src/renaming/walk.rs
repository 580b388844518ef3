//! Visits every name and every text of a scenario. `requests` does the same for commands.
//!
//! The patterns list all fields and variants, so that a new one cannot leak a name unnoticed.

use commands::look::SceneSubject;
use sim::Setup;
use sim::location::Labels;
use sim::setup::{PdPlace, StoreSetup, TableSetup};
use sim::store::StoreMeta;

use super::kind::NameKind;
use crate::bilingual::Text;
use crate::file::{
    Ban, Claim, ConditionCheck, Criterion, Exercise, ExerciseRules, ReplicaKind, Scenario,
    SceneSpec, Step,
};

pub(super) trait NameVisitor {
    /// Visits a value that is exactly one name.
    fn name(&mut self, kind: NameKind, name: &mut String);
    /// Visits a text that may have names among its words.
    fn text(&mut self, text: &mut String);
    /// Visits a text for readers. No check or command depends on its exact words.
    fn prose(&mut self, text: &mut String) {
        self.text(text);
    }
    /// Reads a command that is kept as it was written. Its words are then visited as text.
    fn written_command(&mut self, command: &str);
}

pub(super) struct NameWalk<'a> {
    pub(super) visitor: &'a mut dyn NameVisitor,
    /// The label whose values DR Auto-Sync calls `primary` and `dr`.
    pub(super) data_center_label: &'a str,
}

impl NameWalk<'_> {
    /// Visits all but the ID, the dial, the names of PD's members and the lines as they were
    /// written. `rename` replaces each of those as a whole.
    pub(super) fn scenario(&mut self, scenario: &mut Scenario) {
        let Scenario {
            title,
            opening,
            cluster_name,
            other_hosts,
            setup,
            steps,
            causes,
            exercise,
            expectations,
            id: _,
            seed: _,
            variant: _,
            minutes: _,
            input_mode: _,
            layout: _,
            versions: _,
            unknown_releases: _,
            dial: _,
            dial_mistake: _,
            deal: _,
            end: _,
            releases: _,
        } = scenario;
        // The setup comes first, so that its spelling of a name gets the plain replacement.
        self.setup(setup);
        self.names(&NameKind::Host, other_hosts);
        self.names(&NameKind::Cluster, cluster_name);
        self.texts([title, opening]);

        for step in steps {
            self.step(step);
        }
        self.texts(causes.iter_mut().map(|cause| &mut cause.text));
        if let Some(exercise) = exercise {
            self.exercise(exercise);
        }
        for expectation in expectations {
            self.texts([&mut expectation.text]);
            self.checks(&mut expectation.checks);
        }
    }

    fn setup(&mut self, setup: &mut Setup) {
        let Setup {
            stores,
            pd_places,
            location_labels,
            tables,
            regions: _,
            max_replicas: _,
            cores: _,
            raft_log_gc_count_limit: _,
            capacities_mib: _,
            pd_members: _,
            names_hosts: _,
            is_sample: _,
        } = setup;
        for StoreSetup { meta, state: _, running: _, heartbeat_phase_ms: _ } in stores {
            let StoreMeta { address, labels, id: _, engine: _ } = meta;
            self.address(address);
            self.labels(labels);
        }
        for PdPlace { address, labels, name: _ } in pd_places.values_mut() {
            if let Some(address) = address {
                self.address(address);
            }
            self.labels(labels);
        }
        self.names(&NameKind::LabelKey, location_labels);
        for TableSetup { name, id: _, tiflash_replicas: _, available: _ } in tables {
            self.visitor.name(NameKind::Table, name);
        }
    }

    fn step(&mut self, step: &mut Step) {
        let Step {
            title,
            text,
            lines,
            manual_commands,
            scenes,
            prediction,
            instruction,
            result,
            reality,
            optional: _,
            role: _,
            terms: _,
        } = step;
        self.texts([title, text, result, reality]);
        self.texts(instruction);

        for line in lines {
            self.request(&mut line.request);
            for check in &mut line.checks {
                match &mut check.claim {
                    Claim::Condition(condition) => self.condition(condition),
                    Claim::Refused(text) | Claim::Answer(text) | Claim::Log(_, text) => {
                        self.visitor.text(text);
                    }
                }
            }
        }
        for (_, command) in manual_commands {
            self.visitor.written_command(command);
            self.visitor.text(command);
        }

        for scene in scenes {
            self.scene(scene);
        }
        if let Some(prediction) = prediction {
            self.texts([&mut prediction.question]);
            for choice in &mut prediction.choices {
                self.texts([&mut choice.text]);
                self.criteria(&mut choice.criteria);
            }
        }
    }

    fn scene(&mut self, scene: &mut SceneSpec) {
        let SceneSpec {
            subject,
            sentence,
            outcome,
            line: _,
            release: _,
            is_only: _,
            stores: _,
            open_region: _,
            shows_sequence: _,
            opens_ranges: _,
            added_layers: _,
            hidden_layers: _,
            omitted: _,
            measure: _,
        } = scene;
        match subject {
            SceneSubject::Tables(tables) => self.names(&NameKind::Table, tables),
            SceneSubject::States | SceneSubject::Routes | SceneSubject::Lookups => {}
        }
        self.texts([sentence]);
        self.texts(outcome.as_mut().map(|(_, text)| text));
    }

    fn exercise(&mut self, exercise: &mut Exercise) {
        let Exercise {
            title,
            text,
            goals,
            wordings,
            hints,
            conditional_hints,
            rules,
            before_step: _,
            is_without_picture: _,
            cause_drill: _,
            has_debrief: _,
        } = exercise;
        self.texts([title, text]);
        self.checks(goals);
        self.texts(wordings.iter_mut().map(|(_, text)| text));
        self.texts(hints);
        for hint in conditional_hints {
            self.criteria(&mut hint.criteria);
            self.texts([&mut hint.text]);
        }
        self.exercise_rules(rules);
    }

    fn exercise_rules(&mut self, rules: &mut ExerciseRules) {
        let ExerciseRules {
            allowed_dropped,
            allowed_unwritable,
            bans,
            kept_replicas,
            max_lost_writes: _,
            allowed_stopped: _,
            within_ms: _,
            hold_ms: _,
            max_downtime_ms: _,
            max_outage_ms: _,
            asks_cause: _,
            keeps_given_up_stopped: _,
            max_failed_writes: _,
        } = rules;
        self.names(&NameKind::Table, allowed_dropped);
        self.names(&NameKind::Table, allowed_unwritable);
        for (ban, reason) in bans {
            match ban {
                Ban::Command(words) => self.visitor.text(words),
                Ban::State(check) => self.condition(&mut check.condition),
            }
            self.texts([reason]);
        }
        for kept in kept_replicas {
            match &mut kept.kind {
                ReplicaKind::Tiflash(table) => self.visitor.name(NameKind::Table, table),
                ReplicaKind::Voters => {}
            }
        }
    }

    fn checks(&mut self, checks: &mut [ConditionCheck]) {
        for check in checks {
            self.condition(&mut check.condition);
        }
    }

    fn criteria(&mut self, criteria: &mut [Criterion]) {
        for criterion in criteria {
            match criterion {
                Criterion::State(check) => self.condition(&mut check.condition),
                Criterion::Refused { text, .. } | Criterion::Tried { words: text, .. } => {
                    self.visitor.text(text);
                }
            }
        }
    }

    fn texts<'t>(&mut self, texts: impl IntoIterator<Item = &'t mut Text>) {
        for Text { en, zh } in texts {
            self.visitor.prose(en);
            self.visitor.prose(zh);
        }
    }

    pub(super) fn names<'n>(
        &mut self,
        kind: &NameKind,
        names: impl IntoIterator<Item = &'n mut String>,
    ) {
        for name in names {
            self.visitor.name(kind.clone(), name);
        }
    }

    /// Visits the host of `HOST[:PORT]`. The port stays, because TiUP derives node IDs and the
    /// names of systemd units from it.
    pub(super) fn address(&mut self, address: &mut String) {
        let has_port = |(_, port): &(&str, &str)| port.bytes().all(|byte| byte.is_ascii_digit());
        let host_len =
            address.rsplit_once(':').filter(has_port).map_or(address.len(), |(host, _)| host.len());
        let port = address.split_off(host_len);
        self.visitor.name(NameKind::Host, address);
        address.push_str(&port);
    }

    pub(super) fn labels(&mut self, labels: &mut Labels) {
        for (mut key, mut value) in std::mem::take(labels) {
            self.label(&mut key, [&mut value]);
            labels.insert(key, value);
        }
    }

    /// Visits the key of a label, and some of its values.
    pub(super) fn label<'v>(
        &mut self,
        key: &mut String,
        values: impl IntoIterator<Item = &'v mut String>,
    ) {
        self.names(&NameKind::label_value(key), values);
        self.visitor.name(NameKind::LabelKey, key);
    }
}
