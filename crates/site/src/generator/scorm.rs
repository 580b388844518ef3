//! A course as a SCORM 1.2 package: a zip file that a learning platform unpacks and serves.
//!
//! The platform opens the *launcher*, `index.html`, which talks to it and shows `course/index.html`
//! in a frame. Its scripts are in `assets/scorm`. Every address is relative and names a file.

use anyhow::Result;
use page_template::{AppMode, COURSE, LAB, PageVariant, fill_slots, page_references};
use pulldown_cmark_escape::escape_html;
use text::Lang;
use zip_writer::{ZipCompression, zip_archive};

use crate::assets::{Assets, LAB_PAGE};
use crate::{Bundle, Files};

const MANIFEST: &str = "imsmanifest.xml";
const LAUNCHER: &str = "index.html";

/// The folder of the launcher's files.
const SCRIPTS: &str = "scorm";
const SCRIPT_FILES: [(&str, &str); 6] = [
    ("delivery.js", include_str!("../../assets/scorm/delivery.js")),
    ("frame.js", include_str!("../../assets/scorm/frame.js")),
    ("launcher.css", include_str!("../../assets/scorm/launcher.css")),
    ("launcher.js", include_str!("../../assets/scorm/launcher.js")),
    ("session.js", include_str!("../../assets/scorm/session.js")),
    ("stand-ins.js", include_str!("../../assets/scorm/stand-ins.js")),
];

/// The launcher's notices: the ID by which its script shows each, and the key of its text.
const NOTICES: [(&str, &str); 5] = [
    ("absent", "platform-absent"),
    ("refused", "platform-refused"),
    ("unsent", "platform-unsent"),
    ("preview", "platform-preview"),
    ("no-credit", "platform-no-credit"),
];

/// The course to pack.
pub struct ScormCourse {
    /// Tells the course from others, on the platform and in browser storage.
    pub id: u64,
    pub title: String,
    /// The file of a trainer's own course; empty for the built-in one.
    pub file: String,
    /// The score in percent that passes, unless the platform sets one.
    pub pass_mark: u8,
}

/// Builds the zip file of a course.
///
/// # Errors
/// If the bundle is incomplete.
pub fn scorm_package(course: &ScormCourse, bundle: &Bundle) -> Result<Vec<u8>> {
    let assets = Assets::from_bundle(bundle)?;
    let lab = &assets.by_name[LAB_PAGE];
    let template = str::from_utf8(&lab.content)?;

    // The app's scripts have hashed names, and its icons their plain ones.
    let icons = page_references(template).into_iter().filter_map(|name| assets.by_name.get(name));
    let needed = lab.dependencies.iter().map(|name| &assets.by_name[name]).chain(icons);
    let mut files: Files =
        needed.map(|asset| (asset.path.clone(), asset.content.clone())).collect();
    for (name, content) in SCRIPT_FILES {
        files.insert(format!("{SCRIPTS}/{name}"), content.into());
    }

    files.insert(LAUNCHER.to_owned(), launcher(course).into());
    files.insert(COURSE.to_owned(), course_page(course, template).into());
    // The links of handed-in answers lead to the lab. `data-package` turns its service worker off.
    files.insert(
        LAB.to_owned(),
        template.replacen(" data-mode=", " data-package data-mode=", 1).into(),
    );
    files.insert(MANIFEST.to_owned(), manifest(course, &files).into());
    Ok(zip_archive(files, ZipCompression::Deflate)?)
}

/// Escapes text for an element or a quoted attribute, in HTML or XML.
fn escaped(text: &str) -> String {
    let mut escaped = String::new();
    escape_html(&mut escaped, text).expect("a string takes any text");
    escaped
}

fn launcher(ScormCourse { id, title, pass_mark, .. }: &ScormCourse) -> String {
    let title = escaped(title);
    let notice = |(id, key): (&str, &'static str)| {
        let span = |lang: Lang| {
            format!("<span lang=\"{}\">{}</span>", lang.tag(), escaped(lang.text(key)))
        };
        format!("<p id=\"{id}\" role=\"alert\" hidden>{}</p>", Lang::ALL.map(span).concat())
    };
    let notices = NOTICES.map(notice).join("\n");
    format!(
        r#"<!doctype html>
<html lang="en" data-course="{id:016x}" data-pass-mark="{pass_mark}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>{title}</title>
<link rel="icon" href="lab/icon.svg">
<link rel="stylesheet" href="{SCRIPTS}/launcher.css">
<script type="module" src="{SCRIPTS}/launcher.js"></script>
</head>
<body>
{notices}
<iframe title="{title}" allow="clipboard-write; fullscreen"></iframe>
</body>
</html>
"#
    )
}

/// The course's only page.
fn course_page(course: &ScormCourse, template: &str) -> String {
    let variant = PageVariant { mode: AppMode::Course, lang_tag: "en", root: "../", run: None };
    let head = format!(
        "<title>{}</title><script src=\"../{SCRIPTS}/frame.js\"></script>",
        escaped(&course.title)
    );
    let page =
        fill_slots(&variant.adapt(template), [head, String::new(), String::new(), String::new()]);
    // Without `data-lang`, the page takes the student's language. `data-package` has the course's
    // file, and is empty for the built-in course.
    page.replacen("data-lang=\"en\"", &format!("data-package=\"{}\"", escaped(&course.file)), 1)
}

/// The manifest, by SCORM 1.2's Content Aggregation Model. It has no `adlcp:masteryscore`: with
/// one, a platform would turn `incomplete` into `failed` whenever a student takes a break.
fn manifest(ScormCourse { id, title, .. }: &ScormCourse, files: &Files) -> String {
    let title = escaped(&title.replace(is_forbidden_in_xml, ""));
    let listed: String =
        files.keys().map(|path| format!("      <file href=\"{path}\"/>\n")).collect();
    format!(
        r#"<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="regionscope-{id:016x}" version="1"
    xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
    xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="organization">
    <organization identifier="organization">
      <title>{title}</title>
      <item identifier="item" identifierref="course" isvisible="true">
        <title>{title}</title>
      </item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="course" type="webcontent" adlcp:scormtype="sco" href="{LAUNCHER}">
{listed}    </resource>
  </resources>
</manifest>
"#
    )
}

/// Whether XML 1.0 has no way to write this character: see its production `Char`.
fn is_forbidden_in_xml(c: char) -> bool {
    !matches!(c, '\t' | '\n' | '\r' | ' '..='\u{FFFD}' | '\u{10000}'..)
}
