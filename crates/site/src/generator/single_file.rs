//! Stories and the lab as one HTML file that fetches nothing: for a talk, or where there is no web
//! host. `unpack-lab.js` opens the lab.

use anyhow::Result;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use explore::dial::DialMarks;
use figure::Story;
use miniz_oxide::deflate::compress_to_vec_zlib;
use serde_json::json;
use sha2::{Digest, Sha256};
use text::Lang;

use crate::Bundle;
use crate::assets::{Assets, FRAMED_JS, LAB_PAGE, figure_css, figure_js};
use crate::pages::story;
use crate::pages::story::StoryResults;

const UNPACK_JS: &str = include_str!("../../assets/unpack-lab.js");

/// The start tag of the element that holds the lab. It is the same in every version of RegionScope,
/// so it also identifies their single files.
const PACKED_LAB: &str = r#"<script type="text/plain" id="packed-lab">"#;

/// The zlib compression level, on a scale up to 10.
const COMPRESSION_LEVEL: u8 = 7;

pub struct StoryWithMarks {
    pub story: Story,
    /// The marks of its dial, if it has one.
    pub marks: Option<DialMarks>,
}

/// Builds the single file of a talk: the pages of its stories with inline styles and scripts, and
/// the compressed lab. `address` is the public URL that its first and its last slide show.
///
/// # Errors
/// If the bundle is incomplete.
///
/// # Panics
/// If there is no story.
pub fn single_file(
    stories: &[StoryWithMarks],
    lang: Lang,
    bundle: &Bundle,
    address: Option<&str>,
) -> Result<String> {
    let assets = Assets::from_bundle(bundle)?;
    let styles = figure_css();
    let script = figure_js();
    let hash = |inline: &str| format!("'sha256-{}'", STANDARD.encode(Sha256::digest(inline)));
    // The policy allows inline code by its hash. The unpacked lab inherits the policy, and loads
    // its files from `data:` URLs.
    let policy = format!(
        "default-src 'none'; script-src {} {} {} data: 'wasm-unsafe-eval'; style-src {} data:; \
         img-src data: blob:; connect-src data:; worker-src data:; frame-src 'self' file:; \
         base-uri 'none'; form-action 'none'",
        hash(UNPACK_JS),
        hash(&script),
        hash(FRAMED_JS),
        hash(&styles),
    );

    let head = format!(
        "<meta http-equiv=\"Content-Security-Policy\" content=\"{policy}\">\
         <style>{styles}</style></head>"
    );
    let end = format!(
        "{PACKED_LAB}{}</script><script>{UNPACK_JS}</script><script>{script}</script>\
         <script>{FRAMED_JS}</script></body>",
        packed_lab(&assets)
    );
    let with_results: Vec<_> = stories
        .iter()
        .map(|StoryWithMarks { story, marks }| (story, StoryResults::new(story, marks.clone())))
        .collect();
    Ok(story::single_file_document(&with_results, lang, &assets, address)
        .replacen("</head>", &head, 1)
        .replacen("</body>", &end, 1))
}

/// Whether RegionScope wrote this content as a single file.
pub fn is_single_file(content: &[u8]) -> bool {
    String::from_utf8_lossy(content).contains(PACKED_LAB)
}

/// The lab's files as a JSON array of paths and compressed contents. Each file comes after those
/// that it depends on, and the page is last.
fn packed_lab(assets: &Assets) -> String {
    let page = &assets.by_name[LAB_PAGE];
    let mut files: Vec<_> = page.dependencies.iter().map(|name| &assets.by_name[name]).collect();
    // Dependencies are transitive, so sorting by their number puts every file after its own.
    files.sort_by_key(|asset| asset.dependencies.len());
    let packed = files.into_iter().chain([page]).map(|asset| {
        [
            asset.path.clone(),
            STANDARD.encode(compress_to_vec_zlib(&asset.content, COMPRESSION_LEVEL)),
        ]
    });
    json!(packed.collect::<Vec<_>>()).to_string()
}
