//! The cure for members of PD that are down.

use super::{Context, Explanation, Prognosis};
use crate::cure::deploy::Task;

/// The client addresses of the members that are down.
pub(super) fn silent<'a>(context: Context<'a>) -> impl Iterator<Item = &'a String> {
    context.input.pd_members.iter().filter(|(_, is_up)| !**is_up).map(|(id, _)| id)
}

pub(super) fn down(context: Context<'_>) -> Explanation {
    let start = Task::StartPd(silent(context).cloned().collect());
    Explanation::new(Prognosis::Stays).cured_by([start.on(context.input)])
}
