//! The notices above the clusters.

use text::text;
use yew::{Callback, Html, html};

use super::sends;
use super::share::share_notice;
use crate::model::library::LibraryMsg;
use crate::model::{BranchMsg, ConsoleMsg, Model, Msg, Notice, SavingMsg, Sheet};

/// A button: its test ID, the key of its label, and its message.
type Action = (&'static str, &'static str, Msg);

pub(crate) fn notices(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let draw = |id: &'static str, role: &'static str, text: String, actions: Vec<Action>| {
        html! {
            <p class="notice" {role} data-testid={id}>
                { text }
                { for actions.into_iter().map(|(id, label, msg)| html! {
                    <button type="button" data-testid={id} onclick={sends(send, msg)}>
                        { lang.text(label) }
                    </button>
                }) }
            </p>
        }
    };
    let unsaved = model.saving.shows_warning().then(|| {
        let actions = vec![
            ("download-unsaved", "runs-download", Msg::Saving(SavingMsg::Download)),
            ("close-unsaved", "close", Msg::Saving(SavingMsg::CloseWarning)),
        ];
        draw("unsaved", "alert", lang.text("runs-unsaved").to_owned(), actions)
    });
    let unreadable = model.saving.unreadable.as_ref().map(|reason| {
        let actions = vec![
            ("download-unreadable", "runs-download", Msg::Saving(SavingMsg::Download)),
            ("remove-unreadable", "runs-remove", Msg::Saving(SavingMsg::RemoveUnreadable)),
            ("close-unreadable", "close", Msg::Saving(SavingMsg::CloseUnreadable)),
        ];
        let (count, reason) = (model.runs.unreadable.len(), reason.get(lang));
        draw("unreadable", "alert", text!(lang, "runs-unreadable", count, reason), actions)
    });
    let status = status(model).map(|(text, action)| {
        draw("notice", "status", text, vec![action, ("close-notice", "close", Msg::CloseNotice)])
    });
    html! {
        <div class="notices">
            { for unsaved }
            { for unreadable }
            { for status }
            { share_notice(model, send) }
        </div>
    }
}

/// The text of the model's notice, and the action that it offers.
fn status(model: &Model) -> Option<(String, Action)> {
    let lang = model.lang;
    let plain = |key| lang.text(key).to_owned();
    let afresh = ("afresh", "start-afresh", Msg::Restart);
    let history = ("show-history", "history", Msg::Sheet(Some(Sheet::History)));
    let back = |label, number| ("go-back", label, Msg::Branch(BranchMsg::Switch(number)));
    Some(match model.notice? {
        Notice::Restored => (plain("run-restored"), history),
        Notice::Skipped => (plain("run-skipped"), history),
        Notice::DrillKept => (plain("run-drill-kept"), history),
        Notice::Continued => (plain("run-continued"), afresh),
        Notice::Limit(limit) => (limit.text(lang), afresh),
        // It is said beside the clock, so that the page does not move.
        Notice::Quiet => return None,
        Notice::ExerciseNeeds(release) => {
            let resume = ("resume-exercise", "exercise-resume", Msg::SetRelease(0, release));
            (text!(lang, "exercise-needs-release", release), resume)
        }
        Notice::JqMissing => {
            let again = ("try-again", "try-again", Msg::Console(ConsoleMsg::FilterAgain));
            (plain("download-failed"), again)
        }
        Notice::LibraryMissing => {
            (plain("download-failed"), ("try-again", "try-again", Msg::Library(LibraryMsg::Fetch)))
        }
        Notice::Removed(number) => (plain("cluster-removed"), back("cluster-restore", number)),
        Notice::Suspended(number) => {
            let title = model.runs.saved(number)?.name(lang);
            (text!(lang, "run-kept", title), back("run-return", number))
        }
    })
}
