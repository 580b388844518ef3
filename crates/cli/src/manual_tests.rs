//! The manual keeps up with the program. `UPDATE_EXPECT=1` writes the lists of docs/console.md.

use clap::CommandFactory;
use commands::CommandTool;
use expect_test::expect_file;
use view::Lang;

use crate::Arguments;
use crate::subcommands::console;

const GENERATED: &str = "<!-- Generated from the grammar by crates/cli/src/manual_tests.rs. -->\n";

#[test]
fn the_console_page_lists_the_grammar() {
    let file = expect_file!["../../../docs/console.md"];
    let recorded = file.data();
    let (introduction, _) = recorded.split_once(GENERATED).expect("the place is marked");
    let mut page = format!("{introduction}{GENERATED}");
    let of_tool =
        |tool: CommandTool| commands::syntaxes().filter(move |syntax| syntax.tool() == tool);
    // Statements do what TiDB's documentation says, so their usage is enough.
    let usages: String = of_tool(CommandTool::Sql).map(|syntax| syntax.usage() + "\n").collect();
    page += &format!("\n### SQL\n\n```text\n{usages}```\n");
    // docs/scenario-format.md has the conditions of `wait until`.
    let own =
        of_tool(CommandTool::Simulator).filter(|syntax| !syntax.arguments.starts_with("until"));
    let rows = own.map(|syntax| row(&syntax.usage(), Lang::En.text(syntax.help)));
    page += &table("Only in the simulator", rows);
    page += &table(
        "Only in `regionscope console`",
        console::CONSOLE_COMMANDS.map(|(usage, help)| row(usage, help)),
    );
    file.assert_eq(&page);
}

fn table(heading: &str, rows: impl IntoIterator<Item = String>) -> String {
    format!(
        "\n### {heading}\n\n| Command | Effect |\n|---|---|\n{}",
        rows.into_iter().collect::<String>()
    )
}

fn row(usage: &str, help: &str) -> String {
    format!("| `{}` | {} |\n", usage.replace('|', "\\|"), help.replace('|', "\\|"))
}

#[test]
fn the_command_line_page_has_every_command() {
    let page = include_str!("../../../docs/command-line.md");
    for command in Arguments::command().get_subcommands().filter(|command| !command.is_hide_set()) {
        let heading = format!("### {}", command.get_name());
        assert!(page.lines().any(|line| line == heading), "`{heading}` is missing");
    }
}

/// The manual leaves the arguments and flags to `--help`.
#[test]
fn the_help_describes_every_argument() {
    for command in Arguments::command().get_subcommands().filter(|command| !command.is_hide_set()) {
        let name = command.get_name();
        for argument in command.get_arguments().filter(|argument| !argument.is_hide_set()) {
            let id = argument.get_id();
            assert!(argument.get_help().is_some(), "`{name} --help` does not describe `{id}`");
        }
    }
}
