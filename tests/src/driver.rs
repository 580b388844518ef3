//! A program that listens on loopback, such as a WebDriver. It ends with the tests, however they
//! end, and so does the browser that it has started.

use std::io::{BufRead, BufReader};
use std::net::{Ipv4Addr, TcpStream};
#[cfg(unix)]
use std::os::unix::process::CommandExt;
use std::process::{self, Child, Command, Stdio};
use std::sync::{Arc, Mutex};
use std::{thread, time::Duration};

use anyhow::{Context, Result, bail};

/// Ports below those that systems hand out by themselves. A port of that range can be taken by an
/// outgoing connection between finding it free and the driver's listening on it.
const PORTS: std::ops::Range<u16> = 20_000..30_000;

/// A running driver. Dropping it ends it.
pub struct Driver {
    process: Child,
    /// A shell that ends the driver and its children when the shell's stdin is closed. Idle
    /// browsers are in a static list, which is never dropped, but the system closes the pipe when
    /// the tests exit.
    guard: Child,
    port: u16,
    printed: Arc<Mutex<Vec<String>>>,
}

impl Driver {
    /// Starts `command` with the argument `--port=N`, and waits until it listens there.
    pub fn start(command: &mut Command) -> Result<Driver> {
        // One at a time, so that two drivers do not find the same port free.
        static STARTING: Mutex<()> = Mutex::new(());
        let _lock = STARTING.lock().expect("nobody panics while starting a driver");
        let port = free_port()?;
        let name = command.get_program().display().to_string();

        command.arg(format!("--port={port}")).stdin(Stdio::null()).stdout(Stdio::piped());
        // The guard ends the whole group, which will include the browser.
        #[cfg(unix)]
        command.process_group(0);
        let mut process = command.spawn().with_context(|| format!("{name} does not start"))?;
        let mut guard = guard_command(process.id());
        guard.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null());
        let guard = guard.spawn().context("the driver's guard does not start")?;

        // The driver would stop when nobody reads its output and the pipe is full.
        let output = process.stdout.take().context("the driver's output is not ours")?;
        let printed = Arc::new(Mutex::new(Vec::new()));
        let sink = Arc::clone(&printed);
        thread::spawn(move || {
            for line in BufReader::new(output).lines().map_while(Result::ok) {
                sink.lock().expect("nobody panics with the lines").push(line);
            }
        });

        let mut driver = Driver { process, guard, port, printed };
        for _ in 0..3_000 {
            if is_listening(port) {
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
        let _status = self.guard.wait();
        // The driver must end even if its guard has failed, or the wait would never return.
        let _killed = self.process.kill();
        let _status = self.process.wait();
    }
}

#[cfg(unix)]
fn guard_command(driver_id: u32) -> Command {
    let mut shell = Command::new("/bin/sh");
    // In a group of its own, the guard survives the Ctrl-C that ends the tests.
    shell.args(["-c", &format!("read -r _; kill -s TERM -- -{driver_id}")]).process_group(0);
    shell
}

#[cfg(windows)]
fn guard_command(driver_id: u32) -> Command {
    let mut shell = Command::new("cmd");
    shell.args(["/c", &format!("set /p line=& taskkill /f /t /pid {driver_id}")]);
    shell
}

/// Finds a free port. The search starts at an offset that depends on the process ID, so that test
/// programs that run at the same time try different ports.
///
/// The search connects instead of binding. If another thread started a process meanwhile, that
/// process would hold a copy of the bound socket for a moment. [`Driver::start`] would then mistake
/// that socket for the driver.
fn free_port() -> Result<u16> {
    let skipped = process::id() as usize * 16 % PORTS.len();
    let mut ports = PORTS.cycle().skip(skipped).take(PORTS.len());
    ports.find(|port| !is_listening(*port)).context("no port is free")
}

fn is_listening(port: u16) -> bool {
    TcpStream::connect((Ipv4Addr::LOCALHOST, port)).is_ok()
}

#[cfg(all(test, unix))]
mod tests {
    use std::{process::Command, thread};

    use super::{free_port, is_listening};

    #[test]
    fn free_port_stays_closed_while_another_thread_starts_processes() {
        let starter = thread::spawn(|| {
            for _ in 0..200 {
                Command::new("true").status().expect("`true` starts");
            }
        });
        loop {
            let port = free_port().expect("a port is free");
            assert!(!is_listening(port), "port {port} answers before a driver has started");
            if starter.is_finished() {
                break;
            }
        }
        starter.join().expect("all processes have started");
    }
}
