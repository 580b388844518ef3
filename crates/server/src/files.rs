//! Maps requests to the files of a site, as a static web host does.

use crate::http::{Request, Response};

/// Media types by ending. Browsers refuse modules and WebAssembly under any other type.
const MEDIA_TYPES: [(&str, &str); 13] = [
    ("css", "text/css; charset=utf-8"),
    ("html", "text/html; charset=utf-8"),
    ("ico", "image/x-icon"),
    ("js", "text/javascript; charset=utf-8"),
    ("json", "application/json"),
    ("png", "image/png"),
    ("svg", "image/svg+xml"),
    ("txt", "text/plain; charset=utf-8"),
    ("wasm", "application/wasm"),
    ("webmanifest", "application/manifest+json"),
    ("webp", "image/webp"),
    ("woff2", "font/woff2"),
    ("xml", "application/xml"),
];

/// The site's page for unknown addresses.
const NOT_FOUND: &str = "404.html";

/// Answers with a file of the site. `read` takes a relative path that never leads out of the site.
pub fn respond(request: &Request, read: impl Fn(&str) -> Option<Vec<u8>>) -> Response {
    let file = |status, path: &str| {
        // The names in this folder carry a content hash.
        let is_immutable = path.starts_with("assets/");
        let caching = if is_immutable { "max-age=31536000, immutable" } else { "no-cache" };
        Some(Response::new(status, media_type(path), read(path)?).with("Cache-Control", caching))
    };
    // Without its slash, the relative links of a folder's page would lead elsewhere.
    let folder = |path: &str| {
        read(&format!("{path}/index.html"))?;
        let query = request.target.find('?').map_or("", |at| &request.target[at..]);
        Some(Response::text(307, "this is a folder").with("Location", &format!("/{path}/{query}")))
    };
    file_of(&request.target)
        .and_then(|path| file(200, &path).or_else(|| folder(&path)))
        .or_else(|| file(404, NOT_FOUND))
        .unwrap_or_else(|| Response::text(404, "no such file"))
}

/// The file within the site that `url` asks for; nothing where it would lead out of the site. Our
/// files have plain names, so a path with an escape is nobody's.
fn file_of(url: &str) -> Option<String> {
    let path = url.split(['?', '#']).next()?.strip_prefix('/')?;
    let plain = |character: char| character.is_ascii_alphanumeric() || "._-".contains(character);
    let name = if path.is_empty() || path.ends_with('/') {
        format!("{path}index.html")
    } else {
        path.to_string()
    };
    let sound = |part: &str| part.chars().all(plain) && !part.is_empty() && !part.starts_with('.');
    name.split('/').all(sound).then_some(name)
}

fn media_type(path: &str) -> &'static str {
    let ending = path.rsplit_once('.').map(|(_, ending)| ending);
    let known = MEDIA_TYPES.iter().find(|(known, _)| Some(*known) == ending);
    known.map_or("application/octet-stream", |(_, media_type)| media_type)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn get(target: &str) -> Response {
        let files = ["lab/index.html", "assets/a.1.js", "404.html"];
        let request = Request { target: target.to_owned(), accepts_gzip: false };
        respond(&request, |path| files.contains(&path).then(|| path.into()))
    }

    #[test]
    fn a_folder_gets_its_slash_and_keeps_its_query() {
        assert_eq!(get("/lab?incident=pd-5044").headers["Location"], "/lab/?incident=pd-5044");
    }

    #[test]
    fn only_files_with_a_content_hash_are_cached() {
        assert!(get("/assets/a.1.js").headers["Cache-Control"].contains("immutable"));
        assert_eq!(get("/lab/").headers["Cache-Control"], "no-cache");
        let missing = get("/assets/a.2.js");
        assert_eq!((missing.status, &missing.body[..]), (404, &b"404.html"[..]));
        assert_eq!(missing.headers["Cache-Control"], "no-cache");
    }

    #[test]
    fn plain_paths_name_files_of_the_site() {
        assert_eq!(file_of("/"), Some(String::from("index.html")));
        assert_eq!(file_of("/?incident=tikv-18440"), Some(String::from("index.html")));
        assert_eq!(file_of("/fonts/a-1.woff2"), Some(String::from("fonts/a-1.woff2")));
    }

    #[test]
    fn no_path_leads_out_of_the_site() {
        for url in ["/../Cargo.toml", "/a/../../b", "//etc/passwd", "/.git/config", "*", ""] {
            assert_eq!(file_of(url), None, "{url}");
        }
        for url in ["/%2e%2e/Cargo.toml", "/a\\..\\b", "/c:/x", "http://host/../x"] {
            assert_eq!(file_of(url), None, "{url}");
        }
    }

    #[test]
    fn modules_have_the_types_that_browsers_demand() {
        assert_eq!(media_type("a_bg.wasm"), "application/wasm");
        assert_eq!(media_type("a.js"), "text/javascript; charset=utf-8");
        assert_eq!(media_type("LICENSE"), "application/octet-stream");
    }
}
