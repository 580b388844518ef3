//! Answers requests with as much of the site as is built.

use std::fs;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard};

use server::{Request, Response};

use super::early_files::Files;
use super::waiting_page::{self, BuildProgress};
use crate::page::BuildStage;
use crate::quiet::ProgramFailure;

/// The site as far as it is built. The build updates it, and the server's threads read it.
pub(super) struct ServedSite {
    dist: PathBuf,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    /// Kept after the site is complete: an open page loads its workers and scenarios late.
    early_files: Files,
    progress: BuildProgress,
    /// Whether a build has succeeded. Before that, `dist` is missing or may be out of date.
    is_complete: bool,
}

impl ServedSite {
    pub(super) fn new(dist: PathBuf, early_files: Files) -> ServedSite {
        ServedSite { dist, state: Mutex::new(State { early_files, ..State::default() }) }
    }

    pub(super) fn respond(&self, request: &Request) -> Response {
        let early_file = |path: &str| self.state().early_files.get(path).cloned();
        let is_complete = self.state().is_complete;
        if is_complete {
            let built_file = |path: &str| fs::read(self.dist.join(path)).ok().map(Arc::from);
            return server::respond(request, |path| built_file(path).or_else(|| early_file(path)));
        }

        let response = server::respond(request, early_file);
        if response.status == 404 {
            waiting_page::respond(request, &self.state().progress)
        } else {
            response
        }
    }

    pub(super) fn add_early_files(&self, files: Files) {
        self.state().early_files.extend(files);
    }

    /// Also clears the failure of an earlier build.
    pub(super) fn show_stage(&self, stage: BuildStage) {
        self.state().progress = BuildProgress { stage, ..BuildProgress::default() };
    }

    pub(super) fn show_activity(&self, cargo_line: &str) {
        // After a crate of the workspace, Cargo prints its folder.
        let activity = cargo_line.split_once(" (").map_or(cargo_line, |(activity, _)| activity);
        self.state().progress.activity = activity.to_owned();
    }

    pub(super) fn show_failure(&self, error: &anyhow::Error) {
        let failure = match error.downcast_ref::<ProgramFailure>() {
            Some(program) => format!("{}\n{error}", program.explanation),
            None => format!("{error:#}"),
        };
        self.state().progress.failure = Some(failure);
    }

    pub(super) fn mark_complete(&self) {
        self.state().is_complete = true;
    }

    pub(super) fn is_complete(&self) -> bool {
        self.state().is_complete
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect("nothing panics with the lock")
    }
}
