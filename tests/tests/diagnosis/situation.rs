//! A simulated cluster after some commands, and the files that its operator saves.

use diagnosis::before::{ProposedCommand, Safety, SafetyVerdict};
use diagnosis::findings::Finding;
use diagnosis::report::lines;
use diagnosis::report::summary::summary;
use diagnosis::words::Wording;
use scenario::Run;
use sim::Release;
use sim::health::{Code, Health};
use tests::console::type_line;
use tests::script::cluster_of;
use tests::{exam, operator};
use view::Lang;

/// Five TiKV stores and two TiFlash stores, each on a host of its own.
pub(super) const FIVE: &str = "\
store 1,2,3,4,5 tikv
store 6,7 tiflash
table 45 shop.orders tiflash 2 available regions 8
table 46 shop.items regions 4";

pub(super) struct Situation {
    pub(super) run: Run,
    pub(super) files: Vec<(String, String)>,
}

impl Situation {
    /// The commands have `; ` between them.
    pub(super) fn after(setup: &str, commands: &str) -> Situation {
        let run = Run::from_releases(cluster_of("situation", setup), &[Release::V8_5_2], None);
        let run = run.expect("the cluster is whole");
        Situation { run, files: Vec::new() }.then(&format!("wait 15s; {commands}"))
    }

    /// Types further commands, and saves the files anew.
    pub(super) fn then(mut self, commands: &str) -> Situation {
        for line in commands.split("; ") {
            let answer = type_line(&mut self.run, line);
            assert!(!answer.to_lowercase().starts_with("error"), "{line}: {answer}");
        }
        self.files = operator::files(&mut self.run);
        self
    }

    pub(super) fn with(mut self, name: &str, text: &str) -> Situation {
        self.files.push((name.to_owned(), text.to_owned()));
        self
    }

    /// Adds what `tiup cluster display` prints, after a line with its command and these flags.
    pub(super) fn with_display(mut self, flags: &str) -> Situation {
        let table = type_line(&mut self.run, "tiup cluster display prod");
        let table = table.replace("regionscope", "prod");
        self.with("display.txt", &format!("$ tiup cluster display prod {flags}\n{table}"))
    }

    /// Adds these rows of `tiup cluster display`, with the lines that show that none is missing.
    pub(super) fn with_nodes(self, rows: &str) -> Situation {
        let total = rows.lines().count();
        self.with("nodes", &format!("$ tiup cluster display prod\n{rows}Total nodes: {total}\n"))
    }

    /// Makes the files show another version.
    pub(super) fn with_version(mut self, version: &str) -> Situation {
        for (_, text) in &mut self.files {
            *text = text.replace("8.5.2", version);
        }
        self
    }

    /// Leaves out the lines of a file that have this text.
    pub(super) fn without_lines(mut self, name: &str, part: &str) -> Situation {
        let (_, text) = self.files.iter_mut().find(|(file, _)| file == name).expect(name);
        assert!(text.contains(part), "{text}");
        *text = text.split_inclusive('\n').filter(|line| !line.contains(part)).collect();
        self
    }

    /// Replaces the files by their masked file.
    pub(super) fn masked(mut self) -> Situation {
        let mut bytes = Vec::new();
        cluster_files::write(&operator::read(&self.files).masked(), &mut bytes)
            .expect("memory takes it");
        self.files.clear();
        self.with("ticket.txt", &String::from_utf8(bytes).expect("it is text"))
    }

    /// Replaces the first occurrence of a text in the first file that has it.
    #[track_caller]
    pub(super) fn edit(mut self, from: &str, to: &str) -> Situation {
        let file = self.files.iter_mut().find(|(_, text)| text.contains(from));
        let (_, text) = file.expect("some file has it");
        *text = text.replacen(from, to, 1);
        self
    }

    pub(super) fn without(mut self, name: &str) -> Situation {
        self.files.retain(|(file, _)| file != name);
        self
    }

    /// Leaves out the logs, as most operators do.
    pub(super) fn without_logs(mut self) -> Situation {
        self.files.retain(|(file, _)| !file.ends_with(".log"));
        self
    }

    /// The diagnosis as a terminal prints it.
    pub(super) fn printed(&self) -> String {
        let input = operator::read(&self.files);
        lines::diagnosis(&exam::report(&input)).iter().map(|line| format!("{line}\n")).collect()
    }

    pub(super) fn health(&self) -> Health {
        exam::report(&operator::read(&self.files)).health
    }

    #[track_caller]
    pub(super) fn finding(&self, code: Code) -> Finding {
        let findings = exam::report(&operator::read(&self.files)).findings;
        let found = findings.iter().find(|it| it.code == code);
        found.unwrap_or_else(|| panic!("only {:?}", exam::codes(&findings))).clone()
    }

    /// The causes of a finding, as the full report words them.
    #[track_caller]
    pub(super) fn causes(&self, code: Code) -> Vec<String> {
        self.finding(code).cause_texts(Wording::full(&operator::read(&self.files), Lang::En))
    }

    /// The same for its evidence.
    #[track_caller]
    pub(super) fn evidence(&self, code: Code) -> Vec<String> {
        self.finding(code).evidence.texts(Wording::full(&operator::read(&self.files), Lang::En))
    }

    /// The short report.
    pub(super) fn short(&self) -> String {
        let input = operator::read(&self.files);
        summary(&exam::report(&input)).iter().map(|line| format!("{line}\n")).collect()
    }

    /// Checks the answer about a command, and that one of its reasons has these words.
    #[track_caller]
    pub(super) fn answers(&self, command: &str, safety: Safety, words: &str) -> &Situation {
        let intent = ProposedCommand::parse(command, Lang::En).expect("it is one of the commands");
        let verdict = SafetyVerdict::new(&exam::report(&operator::read(&self.files)), &intent);
        assert_eq!(verdict.safety, safety, "{verdict:#?}");
        assert!(verdict.reasons.iter().any(|reason| reason.text.contains(words)), "{verdict:#?}");
        self
    }
}
