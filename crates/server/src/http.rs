//! A minimal HTTP server. Each connection carries one request and has its own thread, so that a
//! slow client does not block others.

use std::collections::BTreeMap;
use std::io::{self, Read, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::{self, JoinHandle};
use std::time::Duration;

/// The longest request, in bytes. Browsers send the cookies of all other servers on `localhost`.
const MAX_REQUEST_BYTES: usize = 64 * 1024;
const MAX_HEADERS: usize = 100;

/// Browsers open connections that they never use.
const IDLE_TIMEOUT: Duration = Duration::from_secs(30);

/// The pause after a failed `accept`, in which other connections can give back their descriptors.
const ACCEPT_PAUSE: Duration = Duration::from_millis(50);

/// A GET or HEAD request.
#[derive(Debug)]
pub struct Request {
    /// The path with its query.
    pub target: String,
    pub accepts_gzip: bool,
}

#[derive(Debug)]
pub struct Response {
    pub status: u16,
    /// The headers, including `Content-Length`.
    pub headers: BTreeMap<&'static str, String>,
    /// Shared, so that slow clients do not each hold a copy of a large file.
    pub body: Arc<[u8]>,
}

impl Response {
    /// A response with the headers that every response has.
    pub fn new(status: u16, media_type: &str, body: impl Into<Arc<[u8]>>) -> Response {
        let body: Arc<[u8]> = body.into();
        let length = body.len().to_string();
        Response { status, headers: BTreeMap::new(), body }
            .with_header("Connection", "close")
            .with_header("Content-Length", &length)
            .with_header("Content-Type", media_type)
            .with_header("X-Content-Type-Options", "nosniff")
    }

    pub fn text(status: u16, line: &str) -> Response {
        Response::new(status, "text/plain; charset=utf-8", format!("{line}\n").into_bytes())
    }

    #[must_use]
    pub fn with_header(mut self, header: &'static str, value: &str) -> Response {
        self.headers.insert(header, value.to_owned());
        self
    }
}

/// Listens on the first of `ports` that is free. Port 0 stands for any free port.
///
/// # Errors
/// If all ports are in use, or `host` is not an address of this machine.
pub fn listen(host: &str, ports: impl IntoIterator<Item = u16>) -> io::Result<TcpListener> {
    for port in ports {
        match TcpListener::bind((host, port)) {
            Err(error) if error.kind() == io::ErrorKind::AddrInUse => {}
            result => return result,
        }
    }
    Err(io::ErrorKind::AddrInUse.into())
}

/// A running server. Dropping it closes its port.
#[derive(Debug)]
pub struct Server {
    address: SocketAddr,
    is_stopped: Arc<AtomicBool>,
    acceptor: Option<JoinHandle<()>>,
}

impl Server {
    /// Answers each request to `listener` with `handler`, in the background.
    ///
    /// # Errors
    /// If the listener has no address.
    pub fn start(
        listener: TcpListener,
        handler: impl Fn(&Request) -> Response + Send + Sync + 'static,
    ) -> io::Result<Server> {
        let address = listener.local_addr()?;
        let is_stopped = Arc::new(AtomicBool::new(false));
        let stop = Arc::clone(&is_stopped);
        let handler = Arc::new(handler);
        let acceptor = thread::spawn(move || {
            for stream in listener.incoming().take_while(|_| !stop.load(Ordering::SeqCst)) {
                let handler = Arc::clone(&handler);
                let spawn = |stream| thread::Builder::new().spawn(move || serve(stream, &*handler));
                if stream.and_then(spawn).is_err() {
                    thread::sleep(ACCEPT_PAUSE);
                }
            }
        });
        Ok(Server { address, is_stopped, acceptor: Some(acceptor) })
    }

    /// The address of the site for a browser on this machine, with a trailing slash.
    pub fn url(&self) -> String {
        if self.address.ip().is_unspecified() {
            format!("http://localhost:{}/", self.address.port())
        } else {
            format!("http://{}/", self.address)
        }
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        self.is_stopped.store(true, Ordering::SeqCst);
        // The acceptor thread blocks in `accept`, so connect once to let it see the flag.
        if let (Ok(_), Some(acceptor)) = (TcpStream::connect(self.address), self.acceptor.take()) {
            let _ = acceptor.join();
        }
    }
}

/// Reads one request and answers it. An error means that the client has gone away.
fn serve(mut stream: TcpStream, handler: &impl Fn(&Request) -> Response) -> io::Result<()> {
    stream.set_read_timeout(Some(IDLE_TIMEOUT))?;
    stream.set_write_timeout(Some(IDLE_TIMEOUT))?;
    stream.set_nodelay(true)?;

    let mut buffer = vec![0; MAX_REQUEST_BYTES];
    let mut length = 0;
    let response = loop {
        match stream.read(&mut buffer[length..])? {
            0 => return Ok(()),
            count => length += count,
        }
        let mut headers = [httparse::EMPTY_HEADER; MAX_HEADERS];
        let mut parsed = httparse::Request::new(&mut headers);
        match parsed.parse(&buffer[..length]) {
            Ok(httparse::Status::Complete(_)) => break dispatch(&parsed, handler),
            Ok(httparse::Status::Partial) if length < MAX_REQUEST_BYTES => {}
            Ok(httparse::Status::Partial) => break Response::text(431, "the request is too long"),
            Err(error) => break Response::text(400, &error.to_string()),
        }
    };

    let headers: String =
        response.headers.iter().map(|(name, value)| format!("{name}: {value}\r\n")).collect();
    stream.write_all(format!("HTTP/1.1 {} \r\n{headers}\r\n", response.status).as_bytes())?;
    stream.write_all(&response.body)
}

/// Passes a GET or HEAD request to `handler`, and rejects other methods.
fn dispatch(parsed: &httparse::Request, handler: &impl Fn(&Request) -> Response) -> Response {
    let accepts_gzip = parsed.headers.iter().any(|header| {
        header.name.eq_ignore_ascii_case("Accept-Encoding")
            && header.value.split(|byte| *byte == b',').any(|name| name.trim_ascii() == b"gzip")
    });
    let request = Request { target: parsed.path.unwrap_or_default().to_owned(), accepts_gzip };
    match parsed.method {
        Some("GET") => handler(&request),
        Some("HEAD") => Response { body: Arc::default(), ..handler(&request) },
        _ => Response::text(405, "only GET and HEAD").with_header("Allow", "GET, HEAD"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn echo() -> Server {
        let listener = listen("127.0.0.1", [0]).expect("a port is free");
        let compressor = crate::Compressor::default();
        let handler = move |request: &Request| {
            compressor.compress(request, Response::text(200, &request.target))
        };
        Server::start(listener, handler).expect("it starts")
    }

    fn ask(server: &Server, request: &str) -> io::Result<(String, Vec<u8>)> {
        let mut stream = TcpStream::connect(server.address)?;
        stream.set_read_timeout(Some(IDLE_TIMEOUT / 2))?;
        stream.write_all(request.as_bytes())?;
        let mut answer = Vec::new();
        stream.read_to_end(&mut answer)?;
        let end = answer.windows(4).position(|bytes| bytes == b"\r\n\r\n").expect("a head");
        Ok((String::from_utf8_lossy(&answer[..end]).into_owned(), answer.split_off(end + 4)))
    }

    #[test]
    fn idle_connections_of_a_full_room_hold_up_nobody() -> io::Result<()> {
        let server = echo();
        let _idle =
            (0..100).map(|_| TcpStream::connect(server.address)).collect::<io::Result<Vec<_>>>()?;
        assert_eq!(ask(&server, "GET /a?b HTTP/1.1\r\n\r\n")?.1, b"/a?b\n");
        Ok(())
    }

    #[test]
    fn other_requests_get_their_status() -> io::Result<()> {
        let server = echo();
        let endless = format!("GET /{}", "a".repeat(MAX_REQUEST_BYTES - 5));
        for (request, status) in [("POST / HTTP/1.1\r\n\r\n", 405), ("\0", 400), (&endless, 431)] {
            let (head, _) = ask(&server, request)?;
            assert!(head.starts_with(&format!("HTTP/1.1 {status} ")), "{head}");
        }
        let (head, body) = ask(&server, "HEAD /a HTTP/1.1\r\n\r\n")?;
        assert!(head.contains("Content-Length: 3") && body.is_empty(), "{head}");
        Ok(())
    }

    #[test]
    fn content_is_compressed_on_request() -> io::Result<()> {
        let (head, body) = ask(&echo(), "GET /a HTTP/1.1\r\naccept-encoding: br, gzip\r\n\r\n")?;
        assert!(head.contains(&format!("Content-Length: {}", body.len())), "{head}");
        assert_eq!(io::read_to_string(flate2::read::GzDecoder::new(&body[..]))?, "/a\n");
        Ok(())
    }

    #[test]
    fn a_port_in_use_is_passed_over() -> io::Result<()> {
        let server = echo();
        let used = server.address.port();
        assert!(listen("127.0.0.1", [used]).is_err());
        assert_ne!(listen("127.0.0.1", [used, 0])?.local_addr()?.port(), used);
        Ok(())
    }
}
