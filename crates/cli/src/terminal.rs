//! Writes to standard output and standard error: colors, the terminal's width, and failed writes.

use std::io::{self, BufWriter, Write};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, Ordering};

use anstyle::{AnsiColor, Style};

/// The style in which clap prints `Usage:`.
pub(crate) const HEADING: Style = Style::new().bold().underline();
pub(crate) const BOLD: Style = Style::new().bold();
pub(crate) const DIM: Style = Style::new().dimmed();
pub(crate) const GOOD: Style = AnsiColor::Green.on_default();
pub(crate) const WARNING: Style = AnsiColor::Yellow.on_default();
pub(crate) const BAD: Style = AnsiColor::Red.on_default().bold();

/// Whether the reader of standard output has closed the pipe.
static IS_CLOSED: AtomicBool = AtomicBool::new(false);

/// The first failure of standard output other than a closed pipe. It is kept here, because a buffer
/// that flushes when it is dropped cannot return it.
static FAILURE: OnceLock<String> = OnceLock::new();

/// Buffered standard output. Colors are stripped unless the terminal, `NO_COLOR` and `--color`
/// allow them.
///
/// Text for a closed pipe is discarded, so that the command still reaches its verdict.
pub(crate) fn stdout() -> impl Write {
    BufWriter::new(CheckedWriter(anstream::stdout().lock()))
}

/// Prints a document to standard output byte for byte.
pub(crate) fn print_document(bytes: &[u8]) -> io::Result<()> {
    CheckedWriter(io::stdout().lock()).write_all(bytes)
}

/// Whether nobody reads standard output any more.
pub(crate) fn is_closed() -> bool {
    IS_CLOSED.load(Ordering::Relaxed)
}

/// Flushes standard output, and fails if any write to it has failed.
pub(crate) fn finish() -> anyhow::Result<()> {
    let flushed = record_write_result(io::stdout().flush());
    match FAILURE.get() {
        Some(failure) => anyhow::bail!("cannot write to standard output: {failure}"),
        None => Ok(flushed?),
    }
}

/// Records the result of a write to standard output. A closed pipe is not an error.
pub(crate) fn record_write_result(written: io::Result<()>) -> io::Result<()> {
    let Err(error) = written else { return Ok(()) };
    if error.kind() == io::ErrorKind::BrokenPipe {
        IS_CLOSED.store(true, Ordering::Relaxed);
        return Ok(());
    }
    FAILURE.get_or_init(|| error.to_string());
    Err(error)
}

/// A writer that passes each result through [`record_write_result`].
struct CheckedWriter<W>(W);

impl<W: Write> Write for CheckedWriter<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        record_write_result(self.0.write_all(bytes)).map(|()| bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        record_write_result(self.0.flush())
    }
}

/// Prints an error message in clap's style.
pub(crate) fn print_error(text: &str) {
    print_note(&format!("{BAD}error:{BAD:#} {text}"));
}

/// Prints a line to standard error. Unlike `eprintln!`, it does not panic if that fails.
pub(crate) fn print_note(text: &str) {
    let _ = writeln!(anstream::stderr(), "{text}");
}

/// The width at which to wrap text. It is unlimited unless it is [known](known_width).
pub(crate) fn width() -> usize {
    known_width().unwrap_or(usize::MAX)
}

/// `COLUMNS`, or else the terminal's width. `None` without either, as in a pipe.
pub(crate) fn known_width() -> Option<usize> {
    let from_env = std::env::var("COLUMNS").ok().and_then(|columns| columns.parse().ok());
    let from_terminal = || {
        let (terminal_size::Width(columns), _) = terminal_size::terminal_size_of(io::stdout())?;
        Some(usize::from(columns))
    };
    from_env.or_else(from_terminal).filter(|width| *width > 0)
}
