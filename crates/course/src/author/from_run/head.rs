//! Writes the head of a run's story, with the shortest lines that give the run's cluster.

use scenario::story::{InputMode, StoryLayout};
use scenario::{Releases, Run, Scenario, library};
use text::Lang;

use crate::author::section::{Section, keyword, language_word};

/// The keywords of the head's lines that do not define the cluster.
const SETTINGS: [&str; 12] = [
    "scenario", "title", "opening", "seed", "end", "releases", "variant", "minutes", "input",
    "layout", "vary", "dial",
];

/// The lines before the first step, up to the line break of the last.
pub(super) fn write_head(run: &Run, id: &str, releases: Releases, lang: Lang) -> String {
    let scenario = run.scenario();
    let mut head = format!("scenario {id}\n");
    head += &format!("title {} {}\n", language_word(lang), lang.text("editor-untitled"));
    if scenario.input_mode == InputMode::Commands {
        head += "input commands\n";
    }
    // The waits of a run that was acted out record the author's clicks, and are no procedure.
    if scenario.layout == StoryLayout::Talk || !scenario.has_story() {
        head += "layout talk\n";
    }
    head += &format!("{}\nseed {}\n\n", scenario.releases_line(releases), run.seed());

    // A printed scenario lists every Region with its keys and peers, which is exact but long.
    let printed = cluster_lines(&scenario.to_string());
    let from_library = library::source_text(&scenario.id).map(cluster_lines);
    let shorter = [from_library, Some(with_generated_regions(&printed, scenario))];
    let gives_same_cluster = |lines: &Vec<String>| {
        let parsed = Scenario::parse("", &(head.clone() + &lines.join("\n")));
        parsed.is_ok_and(|parsed| parsed.setup == scenario.setup)
    };
    let lines = shorter.into_iter().flatten().find(gives_same_cluster).unwrap_or(printed);
    head + &lines.join("\n") + "\n"
}

/// The lines of a scenario file that define its cluster.
fn cluster_lines(file: &str) -> Vec<String> {
    let mut lines = Section::split(file).swap_remove(0).lines;
    lines.retain(|line| {
        let word = keyword(line);
        !word.is_empty() && !word.starts_with('#') && !SETTINGS.contains(&word)
    });
    lines
}

/// The `printed` cluster with a count on each `table` line, in place of the list of Regions.
fn with_generated_regions(printed: &[String], scenario: &Scenario) -> Vec<String> {
    let setup = &scenario.setup;
    let mut tables = setup.tables.iter();
    let mut lines = Vec::new();
    for line in printed.iter().take_while(|line| keyword(line) != "region") {
        if keyword(line) == "table"
            && let Some(table) = tables.next()
        {
            // A table's Regions are those that begin within its keys.
            let start = sim::region::Key::table_prefix(table.id);
            let (_, end) = sim::region::Key::row_range(table.id);
            let starts = setup.regions.iter().map(|region| &region.region.start);
            let count = starts.filter(|key| start <= **key && **key < end).count();
            lines.push(format!("{line} regions {count}"));
        } else {
            lines.push(line.clone());
        }
    }
    lines
}
