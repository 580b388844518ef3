//! WebDriver's codes for the keys that have no character.

/// The Tab key.
pub const TAB: char = '\u{e004}';

/// The Shift key.
pub const SHIFT: char = '\u{e008}';

/// The Enter key.
pub const ENTER: char = '\u{e007}';

/// The Escape key.
pub const ESCAPE: char = '\u{e00c}';

/// The Page Up key.
pub const PAGE_UP: char = '\u{e00e}';

/// The Page Down key.
pub const PAGE_DOWN: char = '\u{e00f}';

/// The left arrow key.
pub const LEFT: char = '\u{e012}';

/// The up arrow key.
pub const UP: char = '\u{e013}';

/// The right arrow key.
pub const RIGHT: char = '\u{e014}';

/// The down arrow key.
pub const DOWN: char = '\u{e015}';

/// The Home key.
pub const HOME: char = '\u{e011}';
