//! A program that listens on loopback, such as a WebDriver. It ends with the tests, however they
//! end, and so does the browser that it has started.

use std::io::{BufRead, BufReader};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::os::unix::process::CommandExt;
use std::process::{self, Child, Command, Stdio};
use std::sync::{Arc, Mutex};
use std::{thread, time::Duration};

use anyhow::{Context, Result, bail};

/// A shell script that runs its arguments, and ends its process group when its stdin is closed.
/// Idle browsers are in a static list, which is never dropped, but the system closes the pipe when
/// the tests exit.
const GUARD: &str =
    "exec 3<&0; (read -r _ <&3; kill 0) >/dev/null 2>&1 & exec \"$@\" 3<&- </dev/null";

/// Ports below those that systems hand out by themselves. A port of that range can be taken by an
/// outgoing connection between finding it free and the driver's listening on it.
const PORTS: std::ops::Range<u16> = 20_000..30_000;

/// A running driver. Dropping it ends it.
pub struct Driver {
    process: Child,
    port: u16,
    printed: Arc<Mutex<Vec<String>>>,
}

impl Driver {
    /// Starts `command` with the argument `--port=N`, and waits until it listens there.
    pub fn start(command: &Command) -> Result<Driver> {
        // One at a time, so that two drivers do not find the same port free.
        static STARTING: Mutex<()> = Mutex::new(());
        let _guard = STARTING.lock().expect("nobody panics while starting a driver");
        let port = free_port()?;
        let name = command.get_program().display();

        let mut guarded = Command::new("/bin/sh");
        guarded.args(["-c", GUARD, "sh"]).arg(command.get_program()).args(command.get_args());
        guarded.arg(format!("--port={port}")).process_group(0);
        guarded.stdin(Stdio::piped()).stdout(Stdio::piped());
        if let Some(folder) = command.get_current_dir() {
            guarded.current_dir(folder);
        }
        let mut process = guarded.spawn().with_context(|| format!("{name} does not start"))?;

        // The driver would stop when nobody reads its output and the pipe is full.
        let output = process.stdout.take().context("the driver's output is not ours")?;
        let printed = Arc::new(Mutex::new(Vec::new()));
        let sink = Arc::clone(&printed);
        thread::spawn(move || {
            for line in BufReader::new(output).lines().map_while(Result::ok) {
                sink.lock().expect("nobody panics with the lines").push(line);
            }
        });

        let mut driver = Driver { process, port, printed };
        for _ in 0..3_000 {
            if TcpStream::connect((Ipv4Addr::LOCALHOST, port)).is_ok() {
                return Ok(driver);
            }
            if let Some(status) = driver.process.try_wait()? {
                bail!("{name} has ended ({status}): {}", driver.printed().join("\n"));
            }
            thread::sleep(Duration::from_millis(20));
        }
        bail!("{name} does not listen at port {port}");
    }

    pub fn port(&self) -> u16 {
        self.port
    }

    /// The lines that it has printed since the last call.
    pub fn printed(&self) -> Vec<String> {
        std::mem::take(&mut *self.printed.lock().expect("nobody panics with the lines"))
    }
}

impl Drop for Driver {
    fn drop(&mut self) {
        // Waiting closes the input first, which the guard waits for.
        let _status = self.process.wait();
    }
}

/// Finds a free port. The search starts at an offset that depends on the process ID, so that test
/// programs that run at the same time try different ports.
fn free_port() -> Result<u16> {
    let skipped = process::id() as usize * 16 % PORTS.len();
    let mut ports = PORTS.cycle().skip(skipped).take(PORTS.len());
    let is_free = |port: &u16| TcpListener::bind((Ipv4Addr::LOCALHOST, *port)).is_ok();
    ports.find(is_free).context("no port is free")
}
