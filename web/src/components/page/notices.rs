//! The notices above the clusters.

use text::text;
use yew::{Callback, Html, html};

use crate::components::overlays::share::share_notice;
use crate::components::send_on_event;
use crate::components::withdrawn::played_warnings;
use page_model::Model;
use page_model::choices::console::ConsoleMsg;
use page_model::choices::notice::{Notice, SavingMsg};
use page_model::choices::sheet::SheetKind;
use page_model::messages::{BranchMsg, LibraryMsg, Msg};

/// A button: its test ID, the key of its label, and its message.
type NoticeButton = (&'static str, &'static str, Msg);

/// The banners above the clusters: warnings of a withdrawn cure and that runs could not be saved or
/// read, the model's current notice, and a notice about a shared link.
pub(crate) fn notices(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let banner =
        |id: &'static str, role: &'static str, text: String, buttons: Vec<NoticeButton>| {
            html! {
                <p class="notice" {role} data-testid={id}>
                    { text }
                    { for buttons.into_iter().map(|(id, label, msg)| html! {
                        <button type="button" data-testid={id} onclick={send_on_event(send, msg)}>
                            { lang.text(label) }
                        </button>
                    }) }
                </p>
            }
        };

    let unsaved = model.choices.saving.shows_warning().then(|| {
        let buttons = vec![
            ("download-unsaved", "runs-download", Msg::Saving(SavingMsg::Download)),
            ("close-unsaved", "close", Msg::Saving(SavingMsg::CloseWarning)),
        ];
        banner("unsaved", "alert", lang.text("runs-unsaved").to_owned(), buttons)
    });
    let unreadable = model.choices.saving.unreadable.as_ref().map(|reason| {
        let buttons = vec![
            ("download-unreadable", "runs-download", Msg::Saving(SavingMsg::Download)),
            ("remove-unreadable", "runs-remove", Msg::Saving(SavingMsg::RemoveUnreadable)),
            ("close-unreadable", "close", Msg::Saving(SavingMsg::CloseUnreadable)),
        ];
        let count = model.runs.unreadable.len();
        let reason = reason.get(lang);
        banner("unreadable", "alert", text!(lang, "runs-unreadable", count, reason), buttons)
    });
    let status = notice_content(model).map(|(text, button)| {
        banner("notice", "status", text, vec![button, ("close-notice", "close", Msg::CloseNotice)])
    });
    let waiting = (model.choices.notice == Some(Notice::LibraryLoading)).then(|| {
        html! {
            <p class="notice waiting" role="status" data-testid="waiting">
                { lang.text("download-waiting") }
            </p>
        }
    });

    html! {
        <div class="notices">
            { played_warnings(model) }
            { for unsaved }
            { for unreadable }
            { for status }
            { for waiting }
            { share_notice(model, send) }
        </div>
    }
}

/// The text of the model's notice and the button that it offers, or `None` if there is no banner.
/// A button is its test ID, the text key of its label, and its message.
fn notice_content(model: &Model) -> Option<(String, NoticeButton)> {
    let lang = model.choices.lang;
    let plain = |key| lang.text(key).to_owned();
    let restart = ("afresh", "start-afresh", Msg::Restart);
    let show_history = ("show-history", "history", Msg::Sheet(Some(SheetKind::History)));
    let back_to_run = |label, number| ("go-back", label, Msg::Branch(BranchMsg::Switch(number)));
    Some(match model.choices.notice? {
        Notice::RestoredAfterCrash => (plain("run-restored"), show_history),
        Notice::SkippedAfterCrash => (plain("run-skipped"), show_history),
        Notice::DrillSaved => (plain("run-drill-kept"), show_history),
        Notice::Continued => (plain("run-continued"), restart),
        Notice::Limit(limit) => (limit.text(lang), restart),
        // This notice appears beside the clock instead, so that the page does not shift.
        Notice::PausedWhileQuiet => return None,
        // This notice has a banner without buttons.
        Notice::LibraryLoading => return None,
        Notice::ExerciseNeedsRelease(release) => {
            // The exercise is judged in the first cluster.
            let resume = ("resume-exercise", "exercise-resume", Msg::SetRelease(0, release));
            (text!(lang, "exercise-needs-release", release), resume)
        }
        Notice::JqMissing => {
            let retry = ("try-again", "try-again", Msg::Console(ConsoleMsg::RetryFilters));
            (plain("download-failed"), retry)
        }
        Notice::LibraryMissing => {
            (plain("download-failed"), ("try-again", "try-again", Msg::Library(LibraryMsg::Fetch)))
        }
        Notice::ClusterRemoved(number) => {
            (plain("cluster-removed"), back_to_run("cluster-restore", number))
        }
        Notice::OtherRunSaved(number) => {
            let title = model.runs.saved(number)?.name(lang);
            (text!(lang, "run-kept", title), back_to_run("run-return", number))
        }
    })
}
