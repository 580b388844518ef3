//! Finds the mistakes of a dial that would make its marks untrue, without playing it.
//!
//! The story at its own value is not affected by them. So the file still opens, without its dial.

use commands::words::Word;
use commands::{ClusterMeasure, Condition, ParseError, Problem, Request, Wait};
use sim::command::MachineCommand;
use sim::file::{FileCommand, FileReader};
use sim::ids::DAY;
use sim::limits::MAX_RUN_MS;
use sim::tiup::{TiupAction, TiupCommand};
use sim::{Cluster, Command, PdMemberId, StoreId, TableCommand};
use text::text;

use super::variant::starts_with_keyword;
use super::{Dial, Scenario, StepLine};
use crate::bilingual::Text;

const TOO_LONG: Problem =
    Problem::Limit { what: "limit-dial-days", most: (MAX_RUN_MS / DAY) as usize };

/// The reason why a scenario's dial was left out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DialMistake {
    pub error: ParseError,
    /// The value that makes the line wrong; `None` if the line is one of the dial's own.
    pub value: Option<String>,
}

impl DialMistake {
    /// The message for whoever opens the file.
    pub fn notice(&self) -> Text {
        Text::from_fn(|lang| {
            let line = self.error.line;
            let problem = self.error.problem.text(lang);
            match &self.value {
                Some(value) => text!(lang, "dial-mistake-at-value", line, value, problem),
                None => text!(lang, "dial-mistake", line, problem),
            }
        })
    }

    /// Whether a value makes the run longer than the simulation allows.
    pub fn is_too_long(&self) -> bool {
        self.error.problem == TOO_LONG
    }
}

impl From<ParseError> for DialMistake {
    fn from(error: ParseError) -> DialMistake {
        DialMistake { error, value: None }
    }
}

/// Checks a dial. `value_words` are its values in `file`, the text that it was parsed from.
pub(super) fn check_dial(
    dial: &Dial,
    value_words: &[Word<'_>],
    file: &str,
) -> Result<(), DialMistake> {
    check_texts(dial, file)?;

    let mut scenarios = Vec::new();
    for (index, value) in dial.values.iter().enumerate() {
        let at_value = |error| DialMistake { error, value: Some(value.clone()) };
        let scenario = dial.parse_at(index).map_err(at_value)?;
        check_length(&scenario).map_err(at_value)?;
        scenarios.push(scenario);
    }
    check_runs_differ(&scenarios, value_words)?;

    // A value may stand for the stores of the cluster, so a name need not exist at every value.
    for name in dial.goal_names() {
        let may_exist = |scenario| name.is_declared_in(scenario) || name.may_be_assigned(scenario);
        if !scenarios.iter().any(may_exist) {
            return Err(name.mistake());
        }
    }
    Ok(())
}

/// Rejects the placeholder in the dial's own texts, which readers see at every value.
fn check_texts(dial: &Dial, file: &str) -> Result<(), ParseError> {
    for (line, line_number) in file.lines().zip(1..) {
        if starts_with_keyword(super::dial::KEYWORD, line) && line.contains(&dial.placeholder) {
            let word = Word { text: &dial.placeholder, line: line_number, column: 1 };
            return Err(word.expected("expect-dial-text"));
        }
    }
    Ok(())
}

/// Rejects a run whose fixed waits alone reach the limit of simulated time.
fn check_length(scenario: &Scenario) -> Result<(), ParseError> {
    let mut total_ms = 0;
    for line in story_lines(scenario) {
        if let Request::Wait(Wait::For(ms)) = line.request {
            total_ms += ms;
        }
        if total_ms >= MAX_RUN_MS {
            return Err(ParseError { line: line.line_number, column: 1, problem: TOO_LONG });
        }
    }
    Ok(())
}

/// Rejects two values that give the same run. They all do if the author has forgotten the
/// placeholder.
fn check_runs_differ(scenarios: &[Scenario], value_words: &[Word<'_>]) -> Result<(), ParseError> {
    fn requests(scenario: &Scenario) -> impl Iterator<Item = &Request> {
        story_lines(scenario).map(|line| &line.request)
    }
    let is_same = |a: &Scenario, b: &Scenario| a.setup == b.setup && requests(a).eq(requests(b));

    for (index, word) in value_words.iter().enumerate() {
        if scenarios[..index].iter().any(|earlier| is_same(earlier, &scenarios[index])) {
            let has_effect = scenarios.iter().any(|other| !is_same(other, &scenarios[0]));
            let is_repeated = value_words[..index].iter().any(|earlier| earlier.text == word.text);
            let expected =
                if has_effect || is_repeated { "expect-dial-other" } else { "expect-dial-effect" };
            return Err(word.expected(expected));
        }
    }
    Ok(())
}

/// The lines that a dial's run plays.
fn story_lines(scenario: &Scenario) -> impl Iterator<Item = &StepLine> {
    scenario.steps.iter().filter(|step| !step.optional).flat_map(|step| &step.lines)
}

fn story_commands(scenario: &Scenario) -> impl Iterator<Item = &Command> {
    story_lines(scenario).filter_map(|line| match &line.request {
        Request::Command(command) => Some(command),
        Request::Query(_) | Request::Wait(_) => None,
    })
}

/// A part of the cluster that a dial's goal names. If it does not exist, the goal has the same
/// result in every run: `not down 11` always holds among five stores.
#[derive(Clone, Copy, Debug)]
pub struct GoalName<'a> {
    part: ClusterPart<'a>,
    line_number: usize,
}

#[derive(Clone, Copy, Debug)]
enum ClusterPart<'a> {
    Table(&'a str),
    Store(StoreId),
    PdMember(PdMemberId),
}

impl Dial {
    /// The tables, stores and members of PD that the goals name.
    pub fn goal_names(&self) -> Vec<GoalName<'_>> {
        let mut names = Vec::new();
        for goal in &self.goals {
            for part in named_parts(&goal.condition) {
                names.push(GoalName { part, line_number: goal.line_number });
            }
        }
        names
    }
}

impl GoalName<'_> {
    /// Whether it has existed in a finished run of `scenario`, which has ended in `cluster`.
    pub fn exists_in_run(self, scenario: &Scenario, cluster: &Cluster) -> bool {
        let was_assigned = match self.part {
            ClusterPart::Table(_) => false,
            ClusterPart::Store(id) => cluster.store(id).is_some(),
            ClusterPart::PdMember(id) => cluster.pd().members().deployed().any(|other| other == id),
        };
        was_assigned || self.is_declared_in(scenario)
    }

    /// The mistake of naming it although it does not exist.
    pub fn mistake(self) -> DialMistake {
        let (text, expected) = match self.part {
            ClusterPart::Table(name) => (name.to_owned(), "expect-dial-table"),
            ClusterPart::Store(id) => (id.to_string(), "expect-dial-store"),
            ClusterPart::PdMember(id) => (id.to_string(), "expect-dial-pd-member"),
        };
        Word { text: &text, line: self.line_number, column: 1 }.expected(expected).into()
    }

    /// Whether the scenario's cluster has it, or a command creates it under this name.
    fn is_declared_in(self, scenario: &Scenario) -> bool {
        let setup = &scenario.setup;
        match self.part {
            ClusterPart::Table(name) => {
                setup.tables.iter().any(|table| table.name == name) || creates_table(scenario, name)
            }
            ClusterPart::Store(id) => {
                let adds_it = |command: &Command| {
                    let Command::AddStores(stores) = command else { return false };
                    stores.iter().any(|store| store.id == id)
                };
                setup.stores.iter().any(|store| store.meta.id == id)
                    || story_commands(scenario).any(adds_it)
            }
            ClusterPart::PdMember(id) => setup.pd_member_ids().contains(&id),
        }
    }

    /// Whether a command adds a node whose ID is only chosen during the run: a scale-out, or the
    /// start of a store on an empty disk.
    fn may_be_assigned(self, scenario: &Scenario) -> bool {
        story_commands(scenario).any(|command| match self.part {
            ClusterPart::Table(_) => false,
            ClusterPart::Store(_) => matches!(
                command,
                Command::File(FileCommand::Read(_, FileReader::ScaleOut))
                    | Command::Tiup(TiupCommand { action: TiupAction::ScaleOut(_), .. })
                    | Command::LoseDisk(_)
                    | Command::Machine(MachineCommand::UnmountDisk(_))
            ),
            ClusterPart::PdMember(_) => matches!(
                command,
                Command::File(FileCommand::Read(_, FileReader::ScaleOut))
                    | Command::Tiup(TiupCommand { action: TiupAction::ScaleOutPd(_), .. })
            ),
        })
    }
}

/// Whether a step creates the table `db.name`. After `USE db`, it may leave the database out.
fn creates_table(scenario: &Scenario, name: &str) -> bool {
    let mut database = "";
    for command in story_commands(scenario) {
        if let Command::Table(TableCommand::Use(selected)) = command {
            database = selected;
        } else if let Command::Table(TableCommand::Create { table, .. }) = command
            && (name.eq_ignore_ascii_case(table)
                || name.eq_ignore_ascii_case(&format!("{database}.{table}")))
        {
            return true;
        }
    }
    false
}

fn named_parts(condition: &Condition) -> Vec<ClusterPart<'_>> {
    use ClusterMeasure as M;
    match condition {
        Condition::Available(table)
        | Condition::Healthy(table)
        | Condition::NoLearners(table)
        | Condition::Writable(table)
        | Condition::Within(
            M::Progress(table) | M::TiflashReplicas(table) | M::Replicas(table) | M::Zones(table),
            _,
        ) => vec![ClusterPart::Table(table)],
        Condition::StoreIs { store, .. }
        | Condition::Within(
            M::Leaders(store) | M::Regions(store) | M::Disk(store) | M::Starts(store),
            _,
        ) => vec![ClusterPart::Store(*store)],
        Condition::Disconnected(stores) | Condition::Down(stores) | Condition::Running(stores) => {
            stores.iter().copied().map(ClusterPart::Store).collect()
        }
        Condition::Blacklisted { by, store } => {
            vec![ClusterPart::Store(*by), ClusterPart::Store(*store)]
        }
        Condition::PdMembersRun(members) => {
            members.iter().copied().map(ClusterPart::PdMember).collect()
        }
        Condition::Within(
            M::SlowLeaders
            | M::FailedWrites
            | M::Errors(_)
            | M::PdMembers
            | M::LostWrites
            | M::Operators
            | M::EvictedStores,
            _,
        )
        | Condition::RecoveryFinished
        | Condition::RecoveryFailed
        | Condition::AllLed
        | Condition::DeadPeers { .. }
        | Condition::FailedResolves { .. }
        | Condition::OrphanedResolveLoops { .. }
        | Condition::SplitBrain
        | Condition::TiupFinished
        | Condition::PdHasLeader
        | Condition::Alert(_) => Vec::new(),
    }
}
