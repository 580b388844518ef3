//! Standard output and standard error: colours, width, and writes that fail.

use std::io::{self, BufWriter, Write};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, Ordering};

use anstyle::{AnsiColor, Style};

/// As clap prints `Usage:`.
pub(crate) const HEADING: Style = Style::new().bold().underline();
pub(crate) const BOLD: Style = Style::new().bold();
pub(crate) const DIM: Style = Style::new().dimmed();
pub(crate) const GOOD: Style = AnsiColor::Green.on_default();
pub(crate) const WARNING: Style = AnsiColor::Yellow.on_default();
pub(crate) const BAD: Style = AnsiColor::Red.on_default().bold();

/// Whether the reader of standard output has closed the pipe.
static IS_CLOSED: AtomicBool = AtomicBool::new(false);

/// The first other failure of standard output. A buffer that is dropped cannot return it.
static FAILURE: OnceLock<String> = OnceLock::new();

/// Standard output. Colours are left out where the terminal, `NO_COLOR` or `--color` has none.
///
/// Text for a closed pipe is discarded, so that the command still reaches its verdict.
pub(crate) fn stdout() -> impl Write {
    BufWriter::new(Checked(anstream::stdout().lock()))
}

/// Prints a document to standard output byte for byte.
pub(crate) fn print_document(bytes: &[u8]) -> io::Result<()> {
    Checked(io::stdout().lock()).write_all(bytes)
}

/// Whether nobody reads standard output any more.
pub(crate) fn is_closed() -> bool {
    IS_CLOSED.load(Ordering::Relaxed)
}

/// Flushes standard output, and fails if any write to it has failed.
pub(crate) fn finish() -> anyhow::Result<()> {
    let flushed = checked(io::stdout().flush());
    match FAILURE.get() {
        Some(failure) => anyhow::bail!("cannot write to standard output: {failure}"),
        None => Ok(flushed?),
    }
}

/// Records the result of a write to standard output. A closed pipe is not an error.
pub(crate) fn checked(written: io::Result<()>) -> io::Result<()> {
    let Err(error) = written else { return Ok(()) };
    if error.kind() == io::ErrorKind::BrokenPipe {
        IS_CLOSED.store(true, Ordering::Relaxed);
        return Ok(());
    }
    FAILURE.get_or_init(|| error.to_string());
    Err(error)
}

struct Checked<W>(W);

impl<W: Write> Write for Checked<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        checked(self.0.write_all(bytes)).map(|()| bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        checked(self.0.flush())
    }
}

/// Prints what is wrong, as clap does.
pub(crate) fn print_error(text: &str) {
    print_note(&format!("{BAD}error:{BAD:#} {text}"));
}

/// Prints a line to standard error. Unlike `eprintln!`, it does not panic if that fails.
pub(crate) fn print_note(text: &str) {
    let _ = writeln!(anstream::stderr(), "{text}");
}

/// How many columns lines may have: those of the terminal, or what `COLUMNS` says. What another
/// program reads is not broken.
pub(crate) fn width() -> usize {
    let given = std::env::var("COLUMNS").ok().and_then(|columns| columns.parse().ok());
    let size = || terminal_size::terminal_size_of(io::stdout());
    let width = given.or_else(|| size().map(|(width, _)| usize::from(width.0)));
    width.filter(|width| 0 < *width).unwrap_or(usize::MAX)
}
