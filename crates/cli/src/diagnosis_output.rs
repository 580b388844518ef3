//! Prints a report on a real cluster, for `diagnose` and `plan`.

use std::io::{self, Write};

use diagnosis::report::lines::{Line, LineStyle};
use textwrap::core::display_width;

use crate::terminal::{self, BOLD, DIM};
use crate::wrap::wrap;

/// The minimum width for wrapping text, however narrow the terminal is.
const MIN_TEXT_WIDTH: usize = 20;

/// Prints a report. Prose is wrapped. Commands are not, so that they can be copied.
pub(crate) fn print_lines(out: &mut impl Write, lines: &[Line]) -> io::Result<()> {
    for Line { indent, style, text } in lines {
        let margin = " ".repeat(*indent);
        match style {
            LineStyle::Heading => {
                write!(out, "{margin}{BOLD}")?;
                print_wrapped(out, text, *indent)?;
                write!(out, "{BOLD:#}")?;
            }
            LineStyle::Prose => {
                write!(out, "{margin}")?;
                print_wrapped(out, text, *indent)?;
            }
            LineStyle::Beside { heading } => {
                // The heading takes the place of the start of the margin.
                write!(out, "{BOLD}{heading}{BOLD:#}{}", &margin[display_width(heading)..])?;
                print_wrapped(out, text, *indent)?;
            }
            LineStyle::Command => writeln!(out, "{margin}{text}")?,
            LineStyle::Comment => {
                let width = terminal::width().saturating_sub(indent + "# ".len());
                for part in textwrap::wrap(text, width.max(MIN_TEXT_WIDTH)) {
                    writeln!(out, "{margin}{DIM}# {part}{DIM:#}")?;
                }
            }
        }
    }
    Ok(())
}

/// Prints a line, with the cursor already at `column`. Text that does not fit on the terminal
/// continues below, indented by two more spaces.
fn print_wrapped(out: &mut impl Write, line: &str, column: usize) -> io::Result<()> {
    let width = terminal::width().saturating_sub(column).max(MIN_TEXT_WIDTH);
    let lines = wrap(line, width);
    let lines: Vec<&str> = lines.iter().map(|line| &**line).collect();
    writeln!(out, "{}", lines.join(&format!("\n{}", " ".repeat(column))))
}
