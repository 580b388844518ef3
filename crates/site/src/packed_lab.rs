//! The lab within a single file, where nothing can be fetched: one page with its scripts, styles,
//! texts and modules, compressed. `packed_lab.js` opens it.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result, ensure};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use miniz_oxide::deflate::compress_to_vec_zlib;

/// What the lab's scripts import.
const MODULES: [&str; 3] = ["regionscope.js", "lazy.js", "jq.js"];
/// What they fetch, and as what.
const FETCHED: [(&str, &str); 4] = [
    ("regionscope_bg.wasm", "application/wasm"),
    ("split_lazy.wasm", "application/wasm"),
    ("jq_bg.wasm", "application/wasm"),
    ("incidents.txt", "text/plain"),
];
/// Answers the lab's requests from `FILES`, by the last part of their address.
const ANSWER: &str = "{
    const [files, load] = [FILES, fetch];
    window.fetch = (address) => load(files[String(address).split('/').pop()]);
}";
/// The level of compression, of 10.
const LEVEL: u8 = 9;

/// The elements that hold the lab of this folder, and open it.
pub(crate) fn element(lab: &Path) -> Result<String> {
    let packed = STANDARD.encode(compress_to_vec_zlib(page(lab)?.as_bytes(), LEVEL));
    let script = include_str!("../assets/packed_lab.js");
    Ok(format!(
        "<script type=\"text/plain\" id=\"packed-lab\">{packed}</script><script>{script}</script>"
    ))
}

/// The lab as one page.
fn page(lab: &Path) -> Result<String> {
    let text = |name: &str| anyhow::Ok(String::from_utf8(read(lab, name)?)?);
    let modules = object(MODULES.iter().map(|name| {
        // A module in an address of its own kind has no folder to find its files in.
        let script = importing(&text(name)?).replace("import.meta.url", "document.baseURI");
        Ok(((*name).to_owned(), address("text/javascript", script.as_bytes())))
    }))?;
    let files = object(
        FETCHED
            .iter()
            .map(|(name, kind)| Ok(((*name).to_owned(), address(kind, &read(lab, name)?)))),
    )?;
    let before = format!(
        "<style>{}</style><script type=\"importmap\">{{\"imports\":{modules}}}</script>\
         <script>{}{}</script>",
        text("style.css")?,
        ANSWER.replace("FILES", &files),
        text("theme.js")?
    );
    let start = format!("<script type=\"module\">{}</script>", importing(&text("start.js")?));
    // Its links name files, and its policy allows nothing else.
    let index = text("index.html")?;
    let is_kept = |line: &&str| !line.starts_with("<link ") && !line.contains("http-equiv=");
    let mut page = index.lines().filter(is_kept).collect::<Vec<_>>().join("\n");
    for (tag, inline) in [
        ("<script src=\"theme.js\"></script>", before),
        ("<script type=\"module\" src=\"start.js\"></script>", start),
    ] {
        ensure!(page.contains(tag), "the lab's page has no {tag}");
        page = page.replace(tag, &inline);
    }
    Ok(page)
}

/// A script that imports the others by their bare names: these need no folder, and are in the
/// page's import map.
fn importing(script: &str) -> String {
    MODULES.iter().fold(script.to_owned(), |script, name| {
        script.replace(&format!("\"./{name}\""), &format!("\"{name}\""))
    })
}

fn read(lab: &Path, name: &str) -> Result<Vec<u8>> {
    let path = lab.join(name);
    fs::read(&path).with_context(|| format!("cannot read {}", path.display()))
}

/// An address that holds what it leads to.
fn address(kind: &str, content: &[u8]) -> String {
    format!("data:{kind};base64,{}", STANDARD.encode(content))
}

/// Names and addresses as an object of JavaScript. None of them has a character to escape.
fn object(entries: impl Iterator<Item = Result<(String, String)>>) -> Result<String> {
    let lines =
        entries.map(|entry| entry.map(|(name, address)| format!("\"{name}\":\"{address}\"")));
    Ok(format!("{{{}}}", lines.collect::<Result<Vec<_>>>()?.join(",")))
}
