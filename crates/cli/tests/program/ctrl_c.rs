//! Ctrl-C in the console, typed into a pseudo-terminal that util-linux's `script` provides.

use std::fs;
use std::io::{Read, Write};
use std::path::Path;
use std::process::{Child, ChildStdin, Command, Stdio};
use std::sync::mpsc::{self, Receiver};
use std::time::Duration;

use anyhow::{Context, Result};
use scenario::{ClusterTarget, Request, RunInput, SavedRun, Wait};

use crate::PROGRAM;
use crate::shell::CAPS;

const CTRL_C: &str = "\x03";
/// The line editor asks for the cursor's position before each prompt, and waits for the answer.
const CURSOR_QUERY: &str = "\x1b[6n";

struct Terminal {
    keyboard: ChildStdin,
    console: Child,
    shown: Receiver<u8>,
}

impl Terminal {
    fn open(folder: &Path) -> Result<Terminal> {
        let call = format!("{CAPS}; stty rows 50 cols 200; exec \"$PROGRAM\" console");
        let mut console = Command::new("script")
            .args(["--quiet", "--command", &call, "/dev/null"])
            .envs([("SHELL", "/bin/sh"), ("PROGRAM", PROGRAM)])
            .env("XDG_STATE_HOME", folder)
            .current_dir(folder)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .context("cannot start `script`, which is part of util-linux")?;
        let keyboard = console.stdin.take().expect("it is piped");
        let screen = console.stdout.take().expect("it is piped");
        let (sender, shown) = mpsc::channel();
        std::thread::spawn(move || {
            let bytes = std::io::BufReader::new(screen).bytes();
            bytes.map_while(Result::ok).try_for_each(|byte| sender.send(byte))
        });
        Ok(Terminal { keyboard, console, shown })
    }

    /// Types keys, and reads the screen until each of the texts has appeared, in order.
    fn type_until(&self, keys: &str, texts: &[&str]) -> Result<()> {
        (&self.keyboard).write_all(keys.as_bytes())?;
        let mut screen = String::new();
        for text in texts {
            while !screen.ends_with(text) {
                let byte = self.shown.recv_timeout(Duration::from_secs(60));
                screen.push(byte.with_context(|| format!("no {text:?} in {screen:?}"))?.into());
                if screen.ends_with(CURSOR_QUERY) {
                    (&self.keyboard).write_all(b"\x1b[1;1R")?;
                }
            }
        }
        Ok(())
    }
}

impl Drop for Terminal {
    fn drop(&mut self) {
        let _ = self.console.kill().and_then(|()| self.console.wait());
    }
}

#[test]
fn ctrl_c_ends_a_wait_and_keeps_the_cluster() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let terminal = Terminal::open(folder.path())?;
    terminal.type_until("", &["00:00:10.0> "])?;
    terminal.type_until("load all 5/s\r", &["00:00:11.0> "])?;
    terminal.type_until("wait 300d\r", &["simulated"])?;
    terminal.type_until(CTRL_C, &["interrupted at", "> "])?;
    // Two pasted lines: the earlier Ctrl-C must neither end the first nor drop the second.
    terminal.type_until("\x1b[200~wait 77s\nsave out\x1b[201~\r", &["saved;"])?;
    let saved = fs::read_to_string(folder.path().join("out"))?;
    let (_, run) = saved.split_once("\nrun\n").context("a run is saved")?;
    assert!(run.contains("load all") && run.contains("wait 77s"), "{run}");
    let run = SavedRun::from_file("out", &saved)?.record;
    let [_, interrupted, next] = &run.inputs[..] else { panic!("{run:?}") };
    let request = Request::Wait(Wait::For(next.at.since(interrupted.at)));
    let shortened = RunInput::Issue { request, target: ClusterTarget::All };
    assert_eq!(interrupted.action, shortened);
    Ok(())
}
