//! Finds the row of the grammar that a request belongs to.

use std::cmp::Reverse;

use crate::words::Words;
use crate::{Request, Syntax, Tool, all_syntaxes, syntax, tables};

impl Request {
    /// The row whose text says what the request does, and what its tool replies.
    pub fn syntax(&self) -> Option<&'static Syntax> {
        let line = self.to_string();
        let mut words = Words::of(1, &line);
        if tables::is_sql(&words) {
            return statement(&line);
        }
        words.skip("pd-ctl");
        // Rows with the same fixed words differ in their first flag, in the path of PD's resource,
        // or in the program or subcommand that follows the place.
        let is_meant = |syntax: &&Syntax| {
            let places = [
                "http://…",
                "HOST sudo ",
                "HOST systemctl ",
                "HOST ",
                "--data-dir /tikv/STORE/data ",
            ];
            let rest = places.iter().find_map(|place| syntax.arguments.strip_prefix(place));
            let flags = syntax.arguments.starts_with("--").then_some(syntax.arguments);
            let mut fixed =
                rest.or(flags).unwrap_or_default().split(|c: char| c.is_uppercase() || c == ' ');
            fixed.next().is_some_and(|fixed| line.contains(fixed))
        };
        syntax::longest(&words, all_syntaxes().filter(is_meant)).map(|(_, syntax)| syntax)
    }
}

/// Statements have names between their keywords, so the row with the most words in common is meant,
/// and of several the shortest.
fn statement(line: &str) -> Option<&'static Syntax> {
    let line = line.to_uppercase();
    let words = Vec::from_iter(line.split([' ', ';']));
    let in_common = |syntax: &&Syntax| {
        let usage = syntax.usage().to_uppercase();
        (usage.split(' ').filter(|word| words.contains(word)).count(), Reverse(usage.len()))
    };
    let statements = all_syntaxes().filter(|syntax| syntax.tool() == Tool::Sql);
    statements.filter(|syntax| syntax.words.starts_with(words[0])).max_by_key(in_common)
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_request_finds_its_row() {
        for (line, help) in [
            ("ALTER TABLE a.b SET TIFLASH REPLICA 1;", "command-tiflash-replica"),
            ("select store_id from information_schema.tikv_region_peers;", "command-info-peers"),
            ("SELECT * FROM information_schema.tiflash_replica;", "command-info-tiflash"),
            ("SELECT COUNT(*) FROM a.b;", "command-count-tikv"),
            ("pd-ctl unsafe remove-failed-stores 1,2", "command-recover"),
            ("pd-ctl unsafe remove-failed-stores --auto-detect", "command-recover-auto"),
            ("pd-recover --from-old-member", "command-pd-recover"),
            ("ssh tikv-1 df -h", "command-df"),
            ("ssh tikv-1 mount -a", "command-mount"),
            ("ssh tikv-1 systemctl restart tikv-20160", "command-systemctl"),
            ("ssh tikv-1 systemctl status tikv-20160", "command-service-status"),
            ("tikv-ctl --data-dir /tikv/1/data raft region", "command-raft-region"),
        ] {
            let request = crate::parse(line).expect("it is a command");
            assert_eq!(request.syntax().map(|syntax| syntax.help), Some(help), "{line}");
        }
    }
}
