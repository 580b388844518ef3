//! Judges a command word by word. The table in [`::commands::arguments`] says of each flag and
//! operand which check judges it, or why it is harmless. Any other word rules out "safe".

use ::commands::TiupVerb;
use ::commands::arguments::ArgumentStatus;
use sim::release::ReleaseMatch;
use sim::tiup::TiupAction;
use sim::{Release, Version};
use text::text;

use super::{Safety, SafetyCheck};

/// Names each argument that the real tool refuses, or that no check judges.
pub(super) fn check_arguments(check: &mut SafetyCheck<'_>) {
    let SafetyCheck { intent, lang, .. } = *check;
    for argument in &intent.arguments {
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

/// Checks that an upgrade goes to a known release, and is no downgrade.
pub(super) fn check_version(check: &mut SafetyCheck<'_>) {
    let SafetyCheck { snapshot, intent, lang, .. } = *check;
    let Some(call) = intent.tiup_call() else { return };
    if !matches!(call.verb, TiupVerb::Action(TiupAction::Upgrade(..))) {
        return;
    }

    // `check_arguments` names a target that is no version.
    let operand = intent.arguments.iter().find(|argument| argument.name == "VERSION");
    let Some((operand, target)) = operand.zip(call.version) else { return };
    let release = &operand.value;

    let own = snapshot.version().unwrap_or_default();
    let Some(current) = Version::parse(own) else {
        return check.add_reason(Safety::Unknown, text!(lang, "before-own-version-unknown"));
    };
    // A pre-release, such as 7.5.5-rc.1, is older than the release with its numbers.
    let is_pre_release = release.contains('-');
    let is_recorded = matches!(Release::closest(release), Some((_, ReleaseMatch::Same)));
    if target < current || (target == current && is_pre_release) {
        check.add_reason(Safety::Unsafe, text!(lang, "before-downgrade", own));
    } else if is_pre_release || !is_recorded {
        check.add_reason(Safety::Unknown, text!(lang, "before-unknown-release", release));
    }
}
