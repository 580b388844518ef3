//! Whether PD keeps a majority of its own members.

use text::{list, text};

use super::intent::Selection;
use super::{Check, Safety};

/// The members are away at the same time.
pub(super) fn together(check: &mut Check<'_>, nodes: &Selection) {
    if nodes.is_all_of_pd() && check.input.pd_members.is_empty() {
        return check.say(Safety::Unsafe, text!(check.lang, "before-all-of-pd"));
    }
    without(check, nodes, usize::MAX);
}

/// One member is away at a time.
pub(super) fn one_by_one(check: &mut Check<'_>, nodes: &Selection) {
    without(check, nodes, 1);
}

/// For commands that do more to a member than stop it for a while.
pub(super) fn unchecked(check: &mut Check<'_>, nodes: &Selection) {
    if nodes.includes_pd() {
        check.say(Safety::Unknown, text!(check.lang, "before-pd"));
    }
}

fn without(check: &mut Check<'_>, nodes: &Selection, at_once: usize) {
    let (members, lang) = (&check.input.pd_members, check.lang);
    let away = Vec::from_iter(members.keys().filter(|id| nodes.has_pd_member(id)));
    if away.is_empty() {
        // A list without health still shows whether a host has a member.
        let listed = &check.input.listed_pd_members;
        let may_have_member = match nodes {
            Selection::Host(_) if members.is_empty() && listed.is_empty() => true,
            Selection::Host(_) => listed.iter().any(|id| nodes.has_pd_member(id)),
            Selection::Stores(_) | Selection::Nodes(_) => nodes.includes_pd(),
        };
        if may_have_member {
            check.say(Safety::Unknown, text!(lang, "before-pd-unlisted"));
        }
        return;
    }
    let leaving = away.iter().filter(|id| members[**id]).count().min(at_once);
    let left = members.values().filter(|is_up| **is_up).count() - leaving;
    let (all, nodes) = (members.len() + check.input.unstarted_pd_members.len(), list(lang, &away));
    if all < 2 * left {
        check.say(Safety::Safe, text!(lang, "before-pd-keeps-majority", left, all));
    } else {
        check.say(Safety::Unsafe, text!(lang, "before-pd-loses-majority", left, all, nodes));
    }
}
