//! Whether PD keeps a majority of its own members. Only `tiup cluster display` lists them.

use crate::words::list;
use text::text;

use super::intent::Selection;
use super::{Check, Safety};

/// The members are away at the same time.
pub(super) fn together(check: &mut Check<'_>, nodes: &Selection) {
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
        if nodes.includes_pd() {
            check.say(Safety::Unknown, text!(lang, "before-pd-unlisted"));
        } else if members.is_empty() && matches!(nodes, Selection::Host(_)) {
            check.say(Safety::Safe, text!(lang, "before-host"));
        }
        return;
    }
    let leaving = away.iter().filter(|id| members[**id]).count().min(at_once);
    let left = members.values().filter(|is_up| **is_up).count() - leaving;
    let (all, nodes) = (members.len(), list(lang, &away));
    match all < 2 * left {
        true => check.say(Safety::Safe, text!(lang, "before-pd-keeps-majority", left, all)),
        false => {
            check.say(Safety::Unsafe, text!(lang, "before-pd-loses-majority", left, all, nodes));
        }
    }
}
