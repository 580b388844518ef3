//! A web host for the built site that can be updated, made to fail, and stopped.

use std::sync::{Arc, Mutex, MutexGuard};
use std::{fs, thread, time::Duration};

use anyhow::Result;
use server::{Request, Response, Server};
use site::Files;

use crate::{browser::Browser, project};

/// The site lies below a path, as on GitHub Pages.
const BASE: &str = "project/";

/// Longer than any test waits for an element.
const STALL: Duration = Duration::from_secs(90);

/// A way in which a host fails.
#[derive(Clone, Copy, Debug)]
pub enum Failure {
    /// The connection ends after half of the content.
    Cut,
    /// The host answers with this status.
    Status(u16),
    /// The host answers with a sign-in page and the status 200, which browsers may cache.
    SignIn,
    /// The host accepts the connection and does not answer.
    Stall,
}

#[derive(Default)]
struct State {
    /// The site that has replaced `dist/`.
    published: Option<Files>,
    failure: Option<(String, Failure)>,
}

/// A running host, which lets browsers cache everything for ten minutes. Dropping it stops it.
pub struct Site {
    _server: Server,
    state: Arc<Mutex<State>>,
    address: String,
}

impl Site {
    /// Serves `dist/` at a free port of this machine, under the name that `browser` has for it.
    pub fn start(browser: &Browser) -> Result<Site> {
        let state = Arc::new(Mutex::default());
        let shared = Arc::clone(&state);
        let listener = server::listen("127.0.0.1", [0])?;
        let server = Server::start(listener, move |request| answer(request, &shared))?;
        let address = browser.own_address(&format!("{}{BASE}", server.url()));
        Ok(Site { _server: server, state, address })
    }

    /// The address of the site's root.
    pub fn address(&self) -> String {
        self.address.clone()
    }

    /// Replaces the whole site.
    pub fn publish(&self, files: Files) {
        lock(&self.state).published = Some(files);
    }

    /// Fails each request whose address contains `part`.
    pub fn fail(&self, part: &str, failure: Failure) {
        lock(&self.state).failure = Some((part.to_owned(), failure));
    }

    /// Ends the failure.
    pub fn clear_failure(&self) {
        lock(&self.state).failure = None;
    }
}

impl Drop for Site {
    /// A browser may still have a connection that it opened in advance.
    fn drop(&mut self) {
        self.fail("", Failure::Status(503));
    }
}

fn lock(state: &Mutex<State>) -> MutexGuard<'_, State> {
    state.lock().expect("nobody panics with the lock")
}

/// Serves a file of the current site, with the injected failure if it applies to the request.
fn answer(request: &Request, state: &Mutex<State>) -> Response {
    let mut response = server::respond(request, |path| {
        let path = path.strip_prefix(BASE)?;
        match &lock(state).published {
            Some(files) => files.get(path).cloned(),
            None => fs::read(project::root().join("dist").join(path)).ok(),
        }
    });
    let failure = lock(state).failure.clone().filter(|(part, _)| request.target.contains(part));
    match failure.map(|(_, failure)| failure) {
        Some(Failure::Cut) => response.body = response.body[..response.body.len() / 2].into(),
        Some(Failure::Status(status)) => return Response::text(status, "the host has failed"),
        Some(Failure::SignIn) => {
            response = Response::new(200, "text/html", b"<html>Sign in</html>".to_vec());
        }
        Some(Failure::Stall) => thread::sleep(STALL),
        None => {}
    }
    response.with_header("Cache-Control", "max-age=600")
}
