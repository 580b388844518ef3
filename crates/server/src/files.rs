//! Maps requests to the files of a site, as a static web host does.

use std::sync::Arc;

use crate::http::{Request, Response};

/// Media types by file extension. Browsers refuse modules and WebAssembly under any other type.
const MEDIA_TYPES: [(&str, &str); 14] = [
    ("css", "text/css; charset=utf-8"),
    ("gif", "image/gif"),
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

/// Responds with the requested file, a redirect to a folder, or the site's 404 page. `read` returns
/// a file's content, and is only given relative paths that stay inside the site.
pub fn respond<C: Into<Arc<[u8]>>>(
    request: &Request,
    read: impl Fn(&str) -> Option<C>,
) -> Response {
    if let Some(path) = requested_file(&request.target) {
        if let Some(content) = read(&path) {
            return file_response(200, &path, content);
        }
        // Redirect a folder to its address with a slash, or its page's relative links would break.
        if read(&format!("{path}/index.html")).is_some() {
            let query = request.target.find('?').map_or("", |start| &request.target[start..]);
            let location = format!("/{path}/{query}");
            return Response::text(307, "this is a folder").with_header("Location", &location);
        }
    }
    match read(NOT_FOUND) {
        Some(content) => file_response(404, NOT_FOUND, content),
        None => Response::text(404, "no such file"),
    }
}

fn file_response(status: u16, path: &str, content: impl Into<Arc<[u8]>>) -> Response {
    // The names in this folder carry a content hash.
    let is_immutable = path.starts_with("assets/");
    let caching = if is_immutable { "max-age=31536000, immutable" } else { "no-cache" };
    Response::new(status, media_type(path), content).with_header("Cache-Control", caching)
}

/// The relative path of the file that `url` requests; `None` if it could lead outside the site. The
/// site's files have plain names, so percent escapes are rejected rather than decoded.
fn requested_file(url: &str) -> Option<String> {
    let path = url.split(['?', '#']).next()?.strip_prefix('/')?;
    let file = if path.is_empty() || path.ends_with('/') {
        format!("{path}index.html")
    } else {
        path.to_string()
    };
    let is_plain = |character: char| character.is_ascii_alphanumeric() || "._-".contains(character);
    // A leading dot rules out `..` as well as hidden files.
    let is_safe =
        |part: &str| part.chars().all(is_plain) && !part.is_empty() && !part.starts_with('.');
    file.split('/').all(is_safe).then_some(file)
}

fn media_type(path: &str) -> &'static str {
    let extension = path.rsplit_once('.').map(|(_, extension)| extension);
    let entry = MEDIA_TYPES.iter().find(|(known, _)| Some(*known) == extension);
    entry.map_or("application/octet-stream", |(_, media_type)| media_type)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn get(target: &str) -> Response {
        let files = ["lab/index.html", "assets/a.1.js", "404.html"];
        let request = Request { target: target.to_owned(), accepts_gzip: false };
        respond(&request, |path| files.contains(&path).then(|| path.as_bytes().to_vec()))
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
        assert_eq!(requested_file("/"), Some(String::from("index.html")));
        assert_eq!(requested_file("/?incident=tikv-18440"), Some(String::from("index.html")));
        assert_eq!(requested_file("/fonts/a-1.woff2"), Some(String::from("fonts/a-1.woff2")));
    }

    #[test]
    fn no_path_leads_out_of_the_site() {
        for url in ["/../Cargo.toml", "/a/../../b", "//etc/passwd", "/.git/config", "*", ""] {
            assert_eq!(requested_file(url), None, "{url}");
        }
        for url in ["/%2e%2e/Cargo.toml", "/a\\..\\b", "/c:/x", "http://host/../x"] {
            assert_eq!(requested_file(url), None, "{url}");
        }
    }

    #[test]
    fn modules_have_the_types_that_browsers_demand() {
        assert_eq!(media_type("a_bg.wasm"), "application/wasm");
        assert_eq!(media_type("a.js"), "text/javascript; charset=utf-8");
        assert_eq!(media_type("LICENSE"), "application/octet-stream");
    }
}
