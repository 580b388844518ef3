//! Judges a command word by word. The table in [`::commands::arguments`] says of each flag and
//! operand which check judges it, or why it is harmless. Any other word rules out "safe".

use ::commands::arguments::{ArgumentStatus, Treatment};
use text::text;

use super::{Safety, SafetyCheck, Unchecked};

/// Names each argument that the real tool refuses, or that no check judges completely.
pub(super) fn check_arguments(check: &mut SafetyCheck<'_>) {
    let SafetyCheck { intent, lang, .. } = *check;
    for argument in &intent.arguments {
        if let Treatment::PartlyJudged(_, unseen) = argument.spec.treatment {
            check.not_checked.insert(Unchecked::Argument(unseen));
        }

        let word = argument.written();
        let (safety, text) = match argument.status() {
            ArgumentStatus::Covered => continue,
            ArgumentStatus::Unjudged => (Safety::Unknown, text!(lang, "before-unjudged", word)),
            ArgumentStatus::ShortTimeout(default) => {
                (Safety::Unknown, text!(lang, "before-short-timeout", word, default))
            }
            ArgumentStatus::Refused => (Safety::Unsafe, text!(lang, "before-refused-value", word)),
        };
        check.add_reason(safety, text);
    }
}
