//! The visitor's activity (free play, the tour, a lesson or a drill), and what it allows. Every
//! message passes [`Activity::filter`], and every input for the run passes `Activity::admit`.
//! Drills and `find out` tasks *hide* the cluster: the student has only the real tools to inspect
//! it. The layout is a separate matter: see `LayoutMode`.

use scenario::story::InputMode;
use scenario::{Request, RunInput};

use super::classroom::CoursePage;
use super::classroom::drill::{DrillMsg, DrillState};
use super::classroom::editor::EditorMsg;
use super::classroom::lesson::{LessonMsg, LessonStage, LessonState};
use super::overlays::OverlayMsg;
use super::sheet::SheetKind;
use super::state::State;
use crate::messages::{BranchMsg, Msg};
use crate::runs::session::Session;

/// The visitor's activity. It is derived from the page's state and never stored, because going
/// back on the timeline or undoing an action is enough to return from free play to the tour.
#[derive(Clone, Copy)]
pub enum Activity<'a> {
    /// Any command is allowed at any moment.
    Free,
    /// The front page's tour. Any command is allowed, and turns it into free play.
    Tour,
    /// The story page around this frame plays its steps, until the reader takes over.
    Story,
    Lesson(&'a LessonState, &'a Session),
    Drill(&'a DrillState, &'a Session),
    /// The story editor. Its picture stands still, and an action in it becomes a step.
    Editor,
    /// A page of the course that shows no run, such as the overview.
    CoursePage,
    /// The page says why the run that it was opened for cannot be opened, and shows no other.
    FailedOpening,
}

/// An activity's decision on the inputs that the visitor has submitted.
pub enum Admission<'a> {
    Accept,
    /// The inputs contain the action that the lesson's step asks for, so the step plays instead.
    PlayStep,
    /// This request is held back until the student has completed the checklist.
    Hold(&'a Request),
    /// This request is refused. The second field is the text key of the reason.
    Refuse(&'a Request, &'static str),
}

impl<'a> State<'a> {
    pub fn activity(self) -> Activity<'a> {
        let session = &self.runs.current;
        match &self.choices.classroom.page {
            Some(CoursePage::Lesson(lesson)) => Activity::Lesson(lesson, session),
            Some(CoursePage::Drill(drill)) => Activity::Drill(drill, session),
            Some(CoursePage::Editor(_)) => Activity::Editor,
            Some(_) => Activity::CoursePage,
            None if self.choices.share.has_opening_failed => Activity::FailedOpening,
            None if self.choices.screen.is_driven_by_story() => Activity::Story,
            None if self.is_on_tour() => Activity::Tour,
            None => Activity::Free,
        }
    }
}

impl Activity<'_> {
    /// Returns the message to handle in place of `msg`, or `None` if the activity ignores it. Keys
    /// and menus must not lead out of the course, or reveal a hidden cluster.
    #[expect(clippy::wildcard_enum_match_arm, reason = "a few messages out of all")]
    pub fn filter(self, msg: Msg, is_in_exercise: impl FnOnce() -> bool) -> Option<Msg> {
        if matches!(self, Activity::Editor) {
            return filter_in_editor(msg);
        }
        if matches!(self, Activity::FailedOpening) {
            // Nothing may act on the run that the visitor cannot see.
            let is_about_page =
                matches!(msg, Msg::Address(_) | Msg::SetPreference(_) | Msg::Library(_));
            return (is_about_page || msg.is_background()).then_some(msg);
        }
        if !self.is_course() {
            return Some(msg);
        }
        let is_allowed = match msg {
            // In the course, these two controls act on the open lesson or drill.
            Msg::PlayStep(None) if matches!(self, Activity::Lesson(..)) => {
                return Some(LessonMsg::Continue.into());
            }
            Msg::Restart if matches!(self, Activity::Lesson(..)) => {
                return Some(LessonMsg::Restart.into());
            }
            Msg::Restart => return Some(DrillMsg::Restart.into()),
            // These would skip a lesson's steps, or change the run from outside the course.
            Msg::PlayStep(None)
            | Msg::PlayAll
            | Msg::SetRelease(..)
            | Msg::Bookmark(_)
            | Msg::Sheet(Some(SheetKind::History))
            | Msg::Overlays(OverlayMsg::Palette(_))
            | Msg::Branch(BranchMsg::Switch(_) | BranchMsg::Delete(_)) => false,
            // These would replace the run that the debrief is about.
            Msg::Branch(_) | Msg::PlayStep(Some(_)) if self.has_open_debrief() => false,
            // Undo and Redo are only for the student's own repair.
            Msg::Branch(_) => !self.hides_cluster() && is_in_exercise(),
            // The timeline, the panels, the menus and the picture all show the cluster's state.
            Msg::Seek(_) | Msg::SidePanel(_) | Msg::Overlays(_) | Msg::FocusPicture => {
                !self.hides_cluster()
            }
            _ => true,
        };
        is_allowed.then_some(msg)
    }

    /// Decides whether `inputs` may reach the run. Only lessons and drills restrict them, and one
    /// refused request stops them all.
    pub(crate) fn admit(self, inputs: &[RunInput]) -> Admission<'_> {
        let mut requests = Vec::new();
        for input in inputs {
            if let RunInput::Issue { request, .. } = input {
                requests.push(request);
            }
        }

        // Only queries leave the judged run as it is. Anything else would start a branch of it.
        if self.has_open_debrief()
            && let Some(request) =
                requests.iter().find(|request| !matches!(request, Request::Query(_)))
        {
            return Admission::Refuse(request, "oncall-judged");
        }
        match self {
            Activity::Free
            | Activity::Tour
            | Activity::Story
            | Activity::Editor
            | Activity::CoursePage
            | Activity::FailedOpening => Admission::Accept,
            // The lesson's own rules come first, and then those of a hidden cluster.
            Activity::Lesson(lesson, session) => match lesson.admit(&requests, session) {
                Admission::Accept => self.admit_while_hidden(&requests, session),
                other @ (Admission::PlayStep | Admission::Hold(_) | Admission::Refuse(..)) => other,
            },
            Activity::Drill(_, session) => self.admit_while_hidden(&requests, session),
        }
    }

    /// While the cluster is hidden, refuses the first request that only a simulator could serve, or
    /// that breaks the rules of a drill.
    fn admit_while_hidden<'a>(self, requests: &[&'a Request], session: &Session) -> Admission<'a> {
        if !self.hides_cluster() {
            return Admission::Accept;
        }
        let named_cause = session.run().named_cause();
        for request in requests {
            if let Some(reason) = course::hidden::refusal(&session.scenario, request, named_cause) {
                return Admission::Refuse(request, reason);
            }
        }
        Admission::Accept
    }

    /// Whether this is a lesson, a drill or another page of the course.
    pub fn is_course(self) -> bool {
        match self {
            Activity::Free
            | Activity::Tour
            | Activity::Story
            | Activity::Editor
            | Activity::FailedOpening => false,
            Activity::Lesson(..) | Activity::Drill(..) | Activity::CoursePage => true,
        }
    }

    pub fn shows_run(self) -> bool {
        !matches!(self, Activity::CoursePage | Activity::FailedOpening)
    }

    /// Whether the picture, the timeline and the inspectors are hidden, so that the student has to
    /// find the cluster's state with the real tools.
    pub fn hides_cluster(self) -> bool {
        match self {
            Activity::Free
            | Activity::Tour
            | Activity::Story
            | Activity::Editor
            | Activity::CoursePage
            | Activity::FailedOpening => false,
            Activity::Lesson(..) => self.is_find_out_task(),
            Activity::Drill(drill, _) => drill.debrief.is_none(),
        }
    }

    /// Whether the activity needs the console, even where the layout has none.
    pub(crate) fn needs_console(self) -> bool {
        match self {
            Activity::Free
            | Activity::Tour
            | Activity::Story
            | Activity::Editor
            | Activity::CoursePage
            | Activity::FailedOpening => false,
            Activity::Lesson(_, session) => {
                self.is_find_out_task() || session.scenario.input_mode == InputMode::Commands
            }
            Activity::Drill(..) => true,
        }
    }

    /// Whether the action bar may suggest a next action. The tour and the course have their own.
    pub(crate) fn allows_suggestions(self) -> bool {
        matches!(self, Activity::Free | Activity::Story)
    }

    /// Whether the page says what the cluster is waiting for, and offers to skip it. The tour sets
    /// its own pace, and a hidden cluster must not reveal its state.
    pub(crate) fn shows_waits(self) -> bool {
        !matches!(self, Activity::Tour | Activity::Editor) && !self.hides_cluster()
    }

    /// Whether steps play as a presentation: quickly, with short pauses for what moves.
    pub(crate) fn is_presentation(self) -> bool {
        matches!(self, Activity::Tour | Activity::Story)
    }

    /// Whether this is a drill, or a lesson whose task has a debrief. Neither gives advice before
    /// the student asks for a hint.
    pub fn ends_with_debrief(self) -> bool {
        match self {
            Activity::Free
            | Activity::Tour
            | Activity::Story
            | Activity::Editor
            | Activity::CoursePage
            | Activity::FailedOpening => false,
            Activity::Lesson(_, session) => {
                session.scenario.exercise.as_ref().is_some_and(|task| task.has_debrief)
            }
            Activity::Drill(..) => true,
        }
    }

    pub(crate) fn has_open_debrief(self) -> bool {
        match self {
            Activity::Free
            | Activity::Tour
            | Activity::Story
            | Activity::Editor
            | Activity::CoursePage
            | Activity::FailedOpening => false,
            Activity::Lesson(lesson, _) => lesson.debrief.is_some(),
            Activity::Drill(drill, _) => drill.debrief.is_some(),
        }
    }

    /// Whether this is a lesson that currently hides the picture for a `find out` task.
    pub fn is_find_out_task(self) -> bool {
        matches!(self, Activity::Lesson(lesson, session) if lesson.hides_picture(session))
    }

    /// Whether this is a lesson's unfinished task with the rules of a drill: the student has to
    /// name the cause before the repair.
    pub fn is_drill_like_task(self) -> bool {
        let Activity::Lesson(lesson, session) = self else { return false };
        let has_cause =
            session.scenario.exercise.as_ref().is_some_and(|task| task.cause_drill.is_some());
        has_cause && lesson.stage_in(session) == LessonStage::Task && lesson.hides_picture(session)
    }
}

/// The message that the editor handles in place of `msg`. Only edits change the run in its picture,
/// so it ignores the keys and menus that move time or open another run.
#[expect(clippy::wildcard_enum_match_arm, reason = "a few messages out of all")]
fn filter_in_editor(msg: Msg) -> Option<Msg> {
    match msg {
        Msg::Branch(BranchMsg::Undo) => Some(EditorMsg::Undo.into()),
        Msg::Branch(BranchMsg::Redo) => Some(EditorMsg::Redo.into()),
        Msg::TogglePlay
        | Msg::SetPlaying(_)
        | Msg::Seek(_)
        | Msg::PlayStep(_)
        | Msg::PlayAll
        | Msg::Restart
        | Msg::SetRelease(..)
        | Msg::Branch(_)
        | Msg::Bookmark(_)
        | Msg::Sheet(Some(SheetKind::History))
        | Msg::Overlays(OverlayMsg::Palette(_)) => None,
        _ => Some(msg),
    }
}
