//! The page at an address that is not built yet. It shows the build's progress beside the README's
//! animation, or the build's error.
//!
//! Its texts are here and not in the crate `text`: xtask would be compiled again after each change
//! of that crate. The page has both languages, and its style sheet hides one.

use std::cmp::Ordering;

use server::{Request, Response};

use crate::page::BuildStage;

/// The status of the waiting page, which `waiting.js` knows too. With 503, the service worker of an
/// earlier build would show its stored page instead.
pub(super) const NOT_READY: u16 = 409;

/// A text in English and in Chinese.
type Text = [&'static str; 2];

const STAGES: [(BuildStage, Text); 4] = [
    (BuildStage::LabModule, ["The playground, the lab and the course", "沙盒、实验室和课程"]),
    (BuildStage::OtherModules, ["The diagnosis and jq", "诊断和 jq"]),
    (BuildStage::Generator, ["The site's generator", "站点生成器"]),
    (BuildStage::Pages, ["Incidents and all other pages", "故障案例和其余页面"]),
];

const BUILDING: Text = ["This page is being built", "此页面正在构建"];
const BUILDING_HINT: Text = [
    "It opens by itself when it is ready. The first build takes several minutes.",
    "构建完成后会自动打开。首次构建需要几分钟。",
];
const FAILED: Text = ["The build has failed", "构建失败"];
const FAILED_HINT: Text = [
    "It starts again when you change a source file, or restart <code>cargo xtask serve</code>.",
    "修改源文件或重新运行 <code>cargo xtask serve</code> 后，会再次构建。",
];
const NO_ANSWER: Text = [
    "The server does not answer. Start <code>cargo xtask serve</code> again.",
    "服务器没有响应。请重新运行 <code>cargo xtask serve</code>。",
];
const TOUR: Text = [
    "The tour: after an unsafe recovery, the TiFlash replica returns in 8.5.8, but not in 8.5.2.",
    "导览：unsafe recovery 之后，TiFlash 副本在 8.5.8 中恢复，在 8.5.2 中却无法恢复。",
];
const OPEN_PLAYGROUND: Text = ["Open the playground", "打开沙盒"];

#[derive(Default)]
pub(super) struct BuildProgress {
    pub(super) stage: BuildStage,
    /// Cargo's latest line of progress.
    pub(super) activity: String,
    pub(super) failure: Option<String>,
}

pub(super) fn respond(request: &Request, progress: &BuildProgress) -> Response {
    // Without `data-lang`, theme.js takes the visitor's language.
    let lang = if request.target.starts_with("/zh/") { r#" data-lang="zh""# } else { "" };
    let page = format!(
        include_str!("../../assets/waiting.html"),
        lang = lang,
        status = status_html(progress),
        activity =
            if progress.failure.is_none() { escape(&progress.activity) } else { String::new() },
        no_answer = text_html(NO_ANSWER),
        tour = text_html(TOUR),
    );
    Response::new(NOT_READY, "text/html; charset=utf-8", page.into_bytes())
        .with_header("Cache-Control", "no-store")
}

fn status_html(progress: &BuildProgress) -> String {
    let (title, hint, current_class) = match progress.failure {
        Some(_) => (FAILED, FAILED_HINT, "failed"),
        None => (BUILDING, BUILDING_HINT, "running"),
    };
    let mut html = format!("<h1>{}</h1><p>{}</p><ol>", text_html(title), text_html(hint));
    for (stage, name) in STAGES {
        let attributes = match stage.cmp(&progress.stage) {
            Ordering::Less => r#" class="done""#.to_owned(),
            Ordering::Equal => format!(r#" class="{current_class}" aria-current="step""#),
            Ordering::Greater => String::new(),
        };
        html += &format!("<li{attributes}>{}</li>", text_html(name));
    }
    html += "</ol>";

    if let Some(failure) = &progress.failure {
        html += &format!(r#"<pre tabindex="0">{}</pre>"#, escape(failure));
    }
    if progress.stage > BuildStage::LabModule {
        html += &format!(r#"<a href="/">{}</a>"#, text_html(OPEN_PLAYGROUND));
    }
    html
}

fn text_html([english, chinese]: Text) -> String {
    format!(r#"<span lang="en">{english}</span><span lang="zh-CN">{chinese}</span>"#)
}

/// Escapes text for the content of an element.
fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;")
}
