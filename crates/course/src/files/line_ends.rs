//! The line ends of the texts that trainers and students exchange.

/// Converts all line ends to LF. Windows writes CRLF, and old Mac programs write CR alone.
pub fn with_line_feeds(text: &str) -> String {
    text.replace("\r\n", "\n").replace('\r', "\n")
}
