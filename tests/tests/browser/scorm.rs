//! The SCORM package under scorm-again, which checks each call as a strict learning platform does.

use std::collections::BTreeSet;
use std::io::Read;
use std::{env, fs};

use anyhow::{Context, Result, ensure};
use course::{Course, Lesson};
use flate2::read::DeflateDecoder;
use serde_json::{Value, json};
use server::{Response, Server};
use site::{Bundle, Files, ScormCourse};
use tests::browser::Browser;
use tests::page::{part, text_of, wait_for_text};
use tests::project;

use crate::course::{id, skip_until};

const BASE: &str = "/files/7/content 1/";
const STUDENT: &str = "Li, Ming";

/// The platform's page. `launch` starts a visit with the data that the last one has committed.
/// Like Moodle, it sends only changes, marks them as sent before the request, reports success
/// while `losesCommits` is set, and stores in a preview too.
const PLATFORM: &str = r#"<!doctype html><title>Platform</title><script src="scorm12.js"></script>
<body style="margin: 0"><script>
  const launch = (cmi, refusesCommits) => {
    window.API = new Scorm12API({ strict_errors: true, autocommit: false, logLevel: 5 });
    API.loadFromJSON(cmi, "cmi");
    window.errors = [];
    window.isFinished = false;
    window.committed = {};
    const sent = {};
    const sendChanges = (values, marked, stored) => {
      for (const [name, value] of Object.entries(values)) {
        if (typeof value === "object") {
          sendChanges(value, marked[name] ??= {}, stored[name] ??= {});
        } else if (value !== marked[name]) {
          marked[name] = value;
          if (!window.losesCommits) stored[name] = value;
        }
      }
    };
    for (const name of ["LMSInitialize", "LMSGetValue", "LMSSetValue", "LMSCommit", "LMSFinish"]) {
      const call = API[name].bind(API);
      API[name] = (...values) => {
        if (name === "LMSCommit" && refusesCommits) return "false";
        const answer = call(...values);
        if (API.LMSGetLastError() !== "0") errors.push([name, ...values, API.LMSGetLastError()]);
        if (name === "LMSCommit") {
          sendChanges(JSON.parse(API.renderCMIToJSONString()).cmi, sent, committed);
        }
        isFinished ||= name === "LMSFinish";
        return answer;
      };
    }
    openPackage();
  };
  const openPackage = () => document.body.insertAdjacentHTML("beforeend",
    `<iframe src="files/7/content 1/index.html?session=1"
      style="border: 0; width: 100vw; height: 98vh">`);
</script>"#;

/// Three lessons, each of which is solved by starting one store. Two of them pass.
fn short_course() -> Result<Course> {
    let mut course = Course { title: "Stores & <keys>".to_owned(), lessons: Vec::new() };
    for name in ["first", "second", "third"] {
        course.add(Lesson::parse(&format!(
            "scenario {name}\ntitle en The {name} lesson\nreleases 8.5.8\nstore 1,2,3 tikv\n\
             table shop.orders\nstep\nwait 10s\nstop store 1\nexercise\ntitle en Start it\n\
             running 1\nhold 5s\nsolution\nstart store 1\n"
        ))?);
    }
    Ok(course)
}

/// Packs the short course, and unpacks it again. Its title gets characters that XML forbids.
fn unpacked_package() -> Result<Files> {
    let course = short_course()?;
    let title = format!("{}\u{1}\u{FFFF}", course.title);
    let course = ScormCourse { id: 7, file: course.to_string(), title, pass_mark: 60 };
    let zip = site::scorm_package(&course, &Bundle::from_site(&project::root().join("dist"))?)?;
    ensure!(zip.len() <= 8_000_000, "the package has {} bytes", zip.len());

    let zip = rawzip::ZipArchive::from_slice(zip)?;
    let mut files = Files::new();
    for header in zip.entries() {
        let header = header?;
        let entry = zip.get_entry(header.wayfinder())?;
        let mut content = Vec::new();
        entry.verifying_reader(DeflateDecoder::new(entry.data())).read_to_end(&mut content)?;
        files.insert(str::from_utf8(header.file_path().as_ref())?.to_owned(), content);
    }
    Ok(files)
}

/// Serves the platform and the package, without directory indexes and without a type for wasm.
fn start_platform() -> Result<Server> {
    let files = unpacked_package()?;
    let api = fs::read(env::var_os("SCORM_AGAIN").context("SCORM_AGAIN names no script")?)?;
    Ok(Server::start(server::listen("127.0.0.1", [0])?, move |request| {
        let path = request.target.split('?').next().unwrap_or_default().replace("%20", " ");
        let content = match path.as_str() {
            "/platform.html" => Some(PLATFORM.as_bytes()),
            "/scorm12.js" => Some(api.as_slice()),
            _ => path.strip_prefix(BASE).and_then(|path| files.get(path)).map(Vec::as_slice),
        };
        let media_type = match path.rsplit('.').next() {
            Some("html") => "text/html",
            Some("js") => "text/javascript",
            Some("css") => "text/css",
            _ => "application/octet-stream",
        };
        match content {
            Some(content) => Response::new(200, media_type, content),
            None => Response::text(404, "there is no such file"),
        }
    })?)
}

/// Opens the platform's page, and runs `script` with these arguments in it.
fn visit(browser: &Browser, platform: &Server, script: &str, arguments: &[Value]) -> Result<()> {
    browser.go(&browser.own_address(&format!("{}platform.html", platform.url())))?;
    browser.run(script, arguments)
}

fn launch(browser: &Browser, platform: &Server, cmi: &Value) -> Result<()> {
    visit(browser, platform, "launch(arguments[0])", std::slice::from_ref(cmi))
}

fn new_attempt(student_id: &str) -> Value {
    json!({ "core": { "student_id": student_id, "student_name": STUDENT, "entry": "ab-initio" } })
}

fn in_course<T>(browser: &Browser, work: impl FnOnce() -> Result<T>) -> Result<T> {
    browser.within("iframe", || browser.within("iframe[src]", work))
}

/// The launcher's notice.
fn notice(browser: &Browser) -> Result<String> {
    browser.within("iframe", || text_of(browser, "[role=alert]:not([hidden])"))
}

/// Solves the open lesson, and goes on to the next.
fn solve(browser: &Browser, title: &str) -> Result<()> {
    solve_task(browser, title)?;
    browser.click_at(&id("next-lesson"))
}

fn solve_task(browser: &Browser, title: &str) -> Result<()> {
    wait_for_text(browser, "#course-title", title)?;
    browser.test_id("exercise-outcome")?;
    browser.click_at(&part(0, "switch:1"))?;
    skip_until(browser, "Solved with 1 command")
}

/// Closes the package, and returns what the platform has stored.
fn leave(browser: &Browser) -> Result<Value> {
    browser.run("document.querySelector('iframe').remove()", &[])?;
    browser.wait_until("LMSFinish", || Ok(browser.execute("return isFinished", &[])? == true))?;
    let errors = browser.execute("return errors", &[])?;
    ensure!(errors == json!([]), "the platform has refused calls: {errors}");
    browser.execute("return committed", &[])
}

/// The data with which a platform resumes the attempt that it has `stored`.
fn resumed(stored: &Value) -> Value {
    let mut cmi = new_attempt("1001");
    cmi["core"]["entry"] = json!("resume");
    for name in ["lesson_location", "lesson_status", "score"] {
        cmi["core"][name] = stored["core"][name].clone();
    }
    cmi["suspend_data"] = stored["suspend_data"].clone();
    cmi["objectives"] = stored["objectives"].clone();
    cmi
}

#[test]
fn a_student_solves_two_lessons_resumes_in_another_browser_and_passes() -> Result<()> {
    let platform = start_platform()?;
    let browser = Browser::blank()?;
    // The platform's mark wins over that of the package, which two lessons would reach.
    let with_mark = |mut cmi: Value| {
        cmi["student_data"] = json!({ "mastery_score": "100" });
        cmi
    };
    launch(&browser, &platform, &with_mark(new_attempt("1001")))?;
    in_course(&browser, || {
        wait_for_text(&browser, ".student", STUDENT)?;
        ensure!(browser.count("#student, [data-testid=change-name]")? == 0, "it asks for a name");
        browser.click_at(&id("continue"))?;
        solve(&browser, "first")?;
        solve(&browser, "second")?;
        wait_for_text(&browser, "#course-title", "third")
    })?;
    let stored = leave(&browser)?;
    let core = &stored["core"];
    ensure!(core["lesson_status"] == "incomplete" && core["score"]["raw"] == "66", "{stored}");
    ensure!(core["exit"] == "suspend" && core["session_time"] != "00:00:00", "{stored}");
    ensure!(stored["objectives"]["1"]["status"] == "passed", "{stored}");

    // Another student of this browser, and a new attempt of the same one, start afresh.
    for student_id in ["1002", "1001"] {
        launch(&browser, &platform, &new_attempt(student_id))?;
        in_course(&browser, || {
            wait_for_text(&browser, &id("platform-score"), "Score: 0% · pass mark: 60%")?;
            browser.click_at(&id("hand-in-all"))?;
            wait_for_text(&browser, "#hand-in-all", "has no attempt of yours")
        })?;
    }
    drop(browser);

    let browser = Browser::blank()?;
    launch(&browser, &platform, &with_mark(resumed(&stored)))?;
    // The pass is earned during an outage that nothing reveals, so only the exit can send it.
    browser.run("window.losesCommits = true", &[])?;
    in_course(&browser, || {
        solve_task(&browser, "third")?;
        wait_for_text(&browser, &id("course-standing"), "You have passed the course")?;
        ensure!(browser.count(&id("exercise-link"))? == 0, "it asks to hand the answer in");
        browser.click_at(&id("next-lesson"))?;
        wait_for_text(&browser, &id("platform-score"), "Score: 100% · pass mark: 100% · passed")
    })?;
    browser.run("window.losesCommits = false", &[])?;
    let core = &leave(&browser)?["core"];
    ensure!(core["lesson_status"] == "passed" && core["score"]["raw"] == "100", "{core}");
    Ok(())
}

#[test]
fn the_page_says_if_the_platform_is_absent_or_refuses_and_still_hands_in() -> Result<()> {
    let platform = start_platform()?;
    let browser = Browser::blank()?;
    visit(&browser, &platform, "openPackage()", &[])?;
    ensure!(
        notice(&browser)?.contains("No learning platform was found"),
        "there is another notice"
    );
    in_course(&browser, || browser.test_id("enter-name").map(drop))?;

    let launch_refused =
        || visit(&browser, &platform, "launch(arguments[0], true)", &[new_attempt("1001")]);
    launch_refused()?;
    in_course(&browser, || {
        browser.click_at(&id("continue"))?;
        solve(&browser, "first")
    })?;
    ensure!(notice(&browser)?.contains("may not have reached"), "there is another notice");

    launch_refused()?;
    in_course(&browser, || {
        browser.click_at(&id("hand-in-all"))?;
        wait_for_text(&browser, "#hand-in-all", "1 solved of")
    })
}

#[test]
fn a_preview_offers_no_solution_and_leaves_nothing_behind() -> Result<()> {
    let platform = start_platform()?;
    let browser = Browser::blank()?;
    let mut preview = new_attempt("1001");
    preview["core"]["lesson_mode"] = json!("browse");
    preview["core"]["credit"] = json!("no-credit");
    launch(&browser, &platform, &preview)?;
    in_course(&browser, || {
        browser.click_at(&id("continue"))?;
        browser.test_id("exercise-outcome")?;
        ensure!(browser.count(&id("to-try"))? == 0, "it offers the solution");
        solve(&browser, "first")
    })?;
    ensure!(notice(&browser)?.contains("This is a preview"), "there is another notice");
    browser.run("document.querySelector('iframe').remove()", &[])?;
    let calls = browser.execute("return [committed, isFinished]", &[])?;
    ensure!(calls == json!([{}, false]), "{calls}");

    launch(&browser, &platform, &new_attempt("1001"))?;
    in_course(&browser, || {
        wait_for_text(&browser, &id("progress"), "0 of 3 solved")?;
        browser.click_at(&id("continue"))?;
        browser.test_id("to-try").map(drop)
    })
}

#[test]
fn the_manifest_lists_one_sco_with_every_file() -> Result<()> {
    let mut files = unpacked_package()?;
    let manifest = String::from_utf8(files.remove("imsmanifest.xml").context("no manifest")?)?;
    let manifest = roxmltree::Document::parse(&manifest)?;
    let all = |name: &'static str| {
        let namespace = "http://www.imsproject.org/xsd/imscp_rootv1p1p2";
        manifest.descendants().filter(move |node| node.has_tag_name((namespace, name)))
    };
    let first = |name| all(name).next().with_context(|| format!("there is no <{name}>"));

    ensure!(first("schemaversion")?.text() == Some("1.2"));
    ensure!(first("title")?.text() == Some("Stores & <keys>"));
    ensure!(
        first("organizations")?.attribute("default")
            == first("organization")?.attribute("identifier")
    );
    let resource = first("resource")?;
    ensure!(first("item")?.attribute("identifierref") == resource.attribute("identifier"));
    ensure!(
        resource.attribute(("http://www.adlnet.org/xsd/adlcp_rootv1p2", "scormtype"))
            == Some("sco")
    );
    ensure!(resource.attribute("href") == Some("index.html"));

    let listed: BTreeSet<&str> = all("file").filter_map(|file| file.attribute("href")).collect();
    ensure!(listed == files.keys().map(String::as_str).collect(), "{listed:?}");
    Ok(())
}
