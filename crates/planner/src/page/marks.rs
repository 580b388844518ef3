//! The marks of the plan's summary table.

use figure::drawing::icon;
use text::Lang;
use view::picture::Mark;
use yew::{Html, html};

/// The members that some tables have in one column. Of several kinds, the last one is shown.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Members {
    None,
    Replica,
    TiFlash,
    Dead,
}

impl Members {
    fn mark_and_name(self, lang: Lang) -> Option<(Mark, &'static str)> {
        match self {
            Self::None => None,
            Self::Replica => Some((Mark::Follower, lang.text("plan-page-mark-replica"))),
            Self::TiFlash => Some((Mark::Learner, lang.text("plan-page-mark-tiflash"))),
            Self::Dead => Some((Mark::Dead, lang.text("plan-page-mark-dead"))),
        }
    }

    /// The mark in a cell, named for screen readers.
    pub(super) fn in_cell(self, lang: Lang) -> Html {
        let Some((mark, name)) = self.mark_and_name(lang) else { return Html::default() };
        html! { <span role="img" aria-label={name}>{ icon(mark) }</span> }
    }

    /// The mark with its meaning.
    pub(super) fn in_legend(self, lang: Lang) -> Html {
        let Some((mark, name)) = self.mark_and_name(lang) else { return Html::default() };
        html! { <span>{ icon(mark) }{ name }</span> }
    }
}
