//! The name of a user's cluster. Share can replace it in the author's texts only while the draft
//! has it, in a TiUP command or on its `cluster-name` line.

use super::draft::StoryDraft;

pub(super) const CLUSTER_NAME: &str = "cluster-name";

impl StoryDraft {
    /// Whether the story is on a user's own cluster, whose names Share replaces.
    pub fn names_hosts(&self) -> bool {
        self.head.find("names").is_some()
    }

    /// The name on the `cluster-name` line, or else that in the first TiUP command.
    pub(super) fn cluster_name(&self) -> Option<&str> {
        match self.head.find(CLUSTER_NAME) {
            Some(index) => self.head.lines[index].trim().strip_prefix(CLUSTER_NAME).map(str::trim),
            None => self.cluster_name_in_commands(),
        }
    }

    pub fn cluster_name_in_commands(&self) -> Option<&str> {
        let mut lines = self.sections().flat_map(|section| &section.lines);
        lines.find_map(|line| commands::cluster_name(commands::without_prompt(line.trim_start())))
    }

    /// Writes the name that was known earlier into the head, if the draft has no name now.
    pub fn keep_cluster_name(&mut self, known_name: Option<&str>) {
        if self.names_hosts() && self.cluster_name().is_none() {
            self.set_setting(CLUSTER_NAME, known_name);
        }
    }
}
