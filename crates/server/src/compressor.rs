//! Compresses responses with gzip. All clients of a file share one compressed copy.

use std::io::Write as _;
use std::sync::{Arc, Mutex, OnceLock, Weak};

use flate2::{Compression, write::GzEncoder};

use crate::http::{Request, Response};

/// A cache of compressed bodies. An entry is dropped once nobody holds its original body.
#[derive(Debug, Default)]
pub struct Compressor {
    entries: Mutex<Vec<CompressedBody>>,
}

#[derive(Debug)]
struct CompressedBody {
    original: Weak<[u8]>,
    compressed: Arc<OnceLock<Arc<[u8]>>>,
}

impl Compressor {
    /// Compresses the response if the client accepts that.
    pub fn compress(&self, request: &Request, mut response: Response) -> Response {
        if request.accepts_gzip {
            // The lock is not held during the compression, so other files do not wait for it.
            let slot = self.slot(&response.body);
            response.body = Arc::clone(slot.get_or_init(|| gzip(&response.body)));
            response.headers.insert("Content-Length", response.body.len().to_string());
            response.headers.insert("Content-Encoding", "gzip".to_owned());
        }
        response.with_header("Vary", "Accept-Encoding")
    }

    /// The cache slot for the compressed form of `body`. Bodies are compared by their pointers.
    fn slot(&self, body: &Arc<[u8]>) -> Arc<OnceLock<Arc<[u8]>>> {
        let mut entries = self.entries.lock().expect("nothing panics with the lock");
        entries.retain(|entry| entry.original.strong_count() > 0);

        let original = Arc::downgrade(body);
        if let Some(entry) = entries.iter().find(|entry| entry.original.ptr_eq(&original)) {
            return Arc::clone(&entry.compressed);
        }
        let compressed = Arc::default();
        entries.push(CompressedBody { original, compressed: Arc::clone(&compressed) });
        compressed
    }
}

fn gzip(content: &[u8]) -> Arc<[u8]> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::new(3));
    let written = encoder.write_all(content).and_then(|()| encoder.finish());
    written.expect("writing to memory cannot fail").into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clients_share_a_compressed_file_until_it_is_dropped() {
        let compressor = Compressor::default();
        let request = Request { target: "/".to_owned(), accepts_gzip: true };
        let get = |file: &Arc<[u8]>| {
            compressor.compress(&request, Response::new(200, "text/plain", Arc::clone(file))).body
        };
        let file: Arc<[u8]> = b"one".to_vec().into();
        let compressed = get(&file);
        assert!(Arc::ptr_eq(&compressed, &get(&file)));

        drop(file);
        assert_ne!(get(&b"two".to_vec().into()), compressed);
        assert_eq!(Arc::strong_count(&compressed), 1);
    }
}
