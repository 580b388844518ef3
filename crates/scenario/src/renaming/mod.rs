//! Replaces the names of a user's own cluster, so that a run or a story can be shared.
//!
//! The renamed run has to end as the original does. So names are replaced in the parsed scenario
//! and commands, where a zone `a` or a table `store` cannot be mistaken for a keyword, and
//! different names stay different. Only the author's texts are searched for words.
//!
//! Start at [`rename`]. `walk` and `requests` visit every name, `found` collects them,
//! `replacements` chooses the new ones, and `words` replaces them in texts. `written` reads the
//! commands that no parser has read.

mod found;
mod kind;
mod replacements;
mod requests;
mod walk;
mod words;
mod written;

use commands::Request;
use sim::replication::ReplicationOption;
use sim::{Command, PdCommand};

use crate::file::Scenario;
use crate::library;
use crate::link::{LinkError, SavedRun, SavedScreen};
use crate::run::Run;
use crate::run::record::{RunInput, RunRecord};
use found::FoundNames;
use kind::NameKind;
use replacements::Replacements;
use walk::{NameVisitor, NameWalk};
use words::WordReplacer;

/// The ID that takes the place of one with a name in it. Downloads are named after it.
const NEUTRAL_ID: &str = "story";

impl Scenario {
    /// Whether it has the names of a user's cluster, and can be shared without them. A dealt drill
    /// cannot, because it is judged as it was dealt.
    pub fn has_replaceable_names(&self) -> bool {
        self.setup.names_hosts && self.deal.is_none() && !library::contains(self)
    }

    /// The same story with names such as `tikv-3` and `zone-1`. Like a printed copy, it has no
    /// dial.
    #[must_use]
    pub fn renamed(&self) -> Scenario {
        let mut scenario = self.clone();
        rename(&mut scenario, &mut []);
        scenario
    }
}

/// A run and its sender's screen, with names such as `tikv-3` and `zone-1`.
pub struct RenamedRun {
    pub saved: SavedRun,
    pub screen: SavedScreen,
    original_record: RunRecord,
}

impl RenamedRun {
    pub fn new(mut saved: SavedRun, mut screen: SavedScreen) -> RenamedRun {
        let original_record = saved.record.clone();

        // The lines of the view have only IDs, so they stay.
        let recorded = saved.record.inputs.iter_mut().map(|input| &mut input.action);
        let mut requests = Vec::new();
        for input in recorded.chain(&mut screen.waiting) {
            match input {
                RunInput::Issue { request, .. } => requests.push(request),
                RunInput::StartStep(_) | RunInput::NameCause(_) | RunInput::SetBehaviors { .. } => {
                }
            }
        }

        rename(&mut saved.scenario, &mut requests);
        saved.record.scenario_id.clone_from(&saved.scenario.id);
        RenamedRun { saved, screen, original_record }
    }

    /// Its link, with the outcome of the `original` run from which it was made.
    ///
    /// # Errors
    /// If the link could not be opened again.
    pub fn to_link(&self, original: &Run) -> Result<String, LinkError> {
        self.screen.to_link_with_outcome(&self.saved, original, &self.original_record)
    }
}

/// Replaces the names in a scenario, and in the `requests` that were issued in its run.
fn rename(scenario: &mut Scenario, requests: &mut [&mut Request]) {
    drop_comments_of_manual_commands(scenario);
    let data_center_label = data_center_label(scenario, requests);
    let mut visit_all = |scenario: &mut Scenario, visitor: &mut dyn NameVisitor| {
        let mut walk = NameWalk { visitor, data_center_label: &data_center_label };
        walk.scenario(scenario);
        for request in requests.iter_mut() {
            walk.request(request);
        }
    };

    // Choose a new name for each one that occurs anywhere.
    let mut found = FoundNames::default();
    visit_all(scenario, &mut found);
    found.add_names_in_texts();
    found.add_outside_hosts();
    let replacements = Replacements::new(&found, &scenario.setup);
    let words = WordReplacer::new(&replacements, &found, &scenario.setup);

    let has_titles: Vec<bool> = scenario.steps.iter().map(|step| step.has_title()).collect();
    // An ID made from the title may hold part of a name, so a name in the title also replaces it.
    let Scenario { id, title, .. } = scenario;
    if [&*id, &title.en, &title.zh].into_iter().any(|text| words.replace(text) != *text) {
        NEUTRAL_ID.clone_into(id);
    }
    visit_all(scenario, &mut Renamer { replacements, words });
    for (member, place) in scenario.setup.pd_places.iter_mut() {
        if place.name.is_some() {
            place.name = Some(member.name());
        }
    }

    // The list of other hosts only served to find their names.
    scenario.other_hosts.clear();

    // A dial holds the text of the whole file, with its names. Readers lose nothing with it: only
    // `figure` shows a dial, and that reads the editor's file.
    scenario.dial = None;
    scenario.dial_mistake = None;
    print_commands_again(scenario, &has_titles);
}

/// A link leaves out only whole lines of comments, and a `manual` command may end with one.
fn drop_comments_of_manual_commands(scenario: &mut Scenario) {
    for step in &mut scenario.steps {
        for (_, command) in &mut step.manual_commands {
            *command = written::without_comment(command).to_owned();
        }
        step.manual_commands.retain(|(_, command)| !command.is_empty());
    }
}

/// The label whose values DR Auto-Sync calls `primary` and `dr`. It is looked up first, because
/// `label-key` may be set after those.
fn data_center_label(scenario: &Scenario, issued: &[&mut Request]) -> String {
    let of_steps = scenario.steps.iter().flat_map(|step| &step.lines).map(|line| &line.request);
    let mut label = "zone";
    for request in of_steps.chain(issued.iter().map(|request| &**request)) {
        if let Request::Command(Command::Pd(PdCommand::SetReplication(option))) = request
            && let ReplicationOption::LabelKey(key) = option
        {
            label = key;
        }
    }
    label.to_owned()
}

/// Prints each line from its request, and the title of each step that has none of its own. A line
/// as it was written may name hosts and users that its request has dropped. A `manual` command
/// has no request, so its users are dropped here.
fn print_commands_again(scenario: &mut Scenario, has_titles: &[bool]) {
    let names = scenario.node_names();
    let cluster_name = scenario.cluster_name.as_deref();
    for (step, has_title) in scenario.steps.iter_mut().zip(has_titles) {
        for line in &mut step.lines {
            line.written = names.print(&line.request);
        }
        for (_, command) in &mut step.manual_commands {
            *command = written::without_users(command);
        }
        if !has_title && let Some(line) = step.lines.first() {
            step.title.en = commands::with_cluster_name(&line.request.to_string(), cluster_name);
        }
    }
}

/// The visitor that writes the new names.
struct Renamer {
    replacements: Replacements,
    words: WordReplacer,
}

impl NameVisitor for Renamer {
    fn name(&mut self, kind: NameKind, name: &mut String) {
        *name = self.replacements.new_name(kind, name);
    }

    fn text(&mut self, text: &mut String) {
        *text = self.words.replace(text);
    }

    fn prose(&mut self, text: &mut String) {
        *text = self.words.replace_in_prose(text);
    }

    fn written_command(&mut self, _: &str) {}
}

#[cfg(test)]
mod tests;
