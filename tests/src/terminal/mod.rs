//! Runs a Bash script against a simulated cluster. Each tool that it calls is a stand-in, which
//! passes the call to the cluster and ends with the exit status of the real tool.

mod machines;

use std::fs::{self, File};
use std::io::{BufRead, BufReader, Read, Write};
use std::os::unix::fs::symlink;
use std::path::Path;
use std::process::{Command, Stdio};

use scenario::{Run, parse};
use tempfile::TempDir;
use tool_output::AnswerStatus;

pub use self::machines::Machines;
use crate::console::{last_answer, type_line};
use crate::operator::{cluster, slurp};
use crate::project;

/// A script that calls `kubectl` fails its test, and never reaches a real one.
const TOOLS: [&str; 10] =
    ["pd-ctl", "tiup", "mysql", "curl", "tikv-ctl", "pd-recover", "jq", "sleep", "ssh", "kubectl"];

/// The ends of the questions of a script and of TiUP, each with the answer that agrees.
const QUESTIONS: [(&str, &str); 2] = [("[yes/no] ", "yes"), ("(default=N) ", "y")];

/// The end of a script's question for the login flags of `scale-out`.
const LOGIN_QUESTION: &str = "press Enter to keep these: ";

/// The kind of a script's standard input.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ScriptInput {
    Pipe,
    /// A pseudo-terminal, which takes the program `script` of util-linux.
    Terminal,
}

/// A script with this many tool calls is taken to be in an endless loop.
const MAX_CALLS: usize = 1_000;

/// The result of a finished script.
pub struct ScriptResult {
    pub status: i32,
    /// Its standard output and its errors, as a terminal shows them.
    pub output: String,
    /// How often it has called a tool.
    pub calls: usize,
}

/// Runs the script to its end. `agrees` answers each question of it or of TiUP, given the output so
/// far.
pub fn run_script(
    script: &str,
    run: &mut Run,
    wait_minutes: u64,
    agrees: impl FnMut(&mut Run, &str) -> bool,
) -> ScriptResult {
    run_script_on(&mut Machines::default(), script, run, wait_minutes, agrees)
}

/// The same on machines that the test has prepared, or wants to look at afterwards.
pub fn run_script_on(
    machines: &mut Machines,
    script: &str,
    run: &mut Run,
    wait_minutes: u64,
    agrees: impl FnMut(&mut Run, &str) -> bool,
) -> ScriptResult {
    run_script_with(ScriptInput::Pipe, machines, script, run, wait_minutes, agrees)
}

/// The same with this `input`. Asked for login flags, the operator types those that work.
pub fn run_script_with(
    input: ScriptInput,
    machines: &mut Machines,
    script: &str,
    run: &mut Run,
    wait_minutes: u64,
    mut agrees: impl FnMut(&mut Run, &str) -> bool,
) -> ScriptResult {
    let folder = TempDir::new().expect("a folder can be made");
    let stand_in = project::root().join("tests/src/terminal/stand-in.sh");
    for tool in TOOLS {
        symlink(&stand_in, folder.path().join(tool)).expect("the folder is new");
    }
    fs::write(folder.path().join("cure.sh"), script).expect("the folder is new");

    let keyboard_path = folder.path().join("keyboard");
    assert!(Command::new("mkfifo").arg(&keyboard_path).status().expect("it starts").success());

    // Calls and output share one pipe, which keeps their order.
    let start = match input {
        ScriptInput::Pipe => "bash cure.sh 2>&1",
        ScriptInput::Terminal => "script -qec 'bash cure.sh >&3 2>&3' /dev/null >/dev/null",
    };
    let mut bash = Command::new("bash")
        .args(["-c", &format!("exec 3>&1 4<&0 <keyboard; PATH=$PWD:$PATH exec {start}")])
        .current_dir(&folder)
        .env("SHELL", "/bin/sh")
        .env_remove("SCALE_OUT_LOGIN")
        .envs([("PD_CTL", "pd-ctl -u http://127.0.0.1:2379"), ("MYSQL", "mysql -u root")])
        .env("WAIT_MINUTES", wait_minutes.to_string())
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("bash starts");
    let mut keyboard = File::options().write(true).open(keyboard_path).expect("bash opens it");
    let mut answers = bash.stdin.take().expect("it is piped");
    let mut screen = BufReader::new(bash.stdout.take().expect("it is piped"));

    let mut output = Vec::new();
    let mut calls = 0;
    let mut byte = [0];
    while screen.read(&mut byte).expect("bash writes") == 1 {
        // A zero byte begins a stand-in's call.
        if byte == [0] {
            calls += 1;
            assert!(calls < MAX_CALLS, "it never ends:\n{}", String::from_utf8_lossy(&output));
            let (status, answer) = Call::read(&mut screen).answer(run, machines, folder.path());
            write!(answers, "{status}\0{answer}\0").expect("the stand-in reads");
            continue;
        }
        output.extend(byte);
        if let Some((_, yes)) = QUESTIONS.iter().find(|(end, _)| output.ends_with(end.as_bytes())) {
            let reply = if agrees(run, &String::from_utf8_lossy(&output)) { yes } else { "no" };
            writeln!(keyboard, "{reply}").expect("the script reads");
            output.push(b'\n');
        } else if output.ends_with(LOGIN_QUESTION.as_bytes()) {
            writeln!(keyboard, "{}", machines.new_host_login).expect("the script reads");
            output.push(b'\n');
        }
    }
    let status = bash.wait().expect("bash ends").code().expect("no signal ends it");
    ScriptResult { status, output: String::from_utf8_lossy(&output).into_owned(), calls }
}

/// A tool call that a stand-in has sent.
struct Call {
    tool: String,
    /// The standard input of `jq`.
    input: String,
    arguments: Vec<String>,
}

impl Call {
    /// Reads the fields of a call, each of which ends with a zero byte.
    fn read(pipe: &mut impl BufRead) -> Call {
        let mut field = || {
            let mut bytes = Vec::new();
            pipe.read_until(0, &mut bytes).expect("the stand-in writes");
            bytes.pop();
            String::from_utf8(bytes).expect("it writes text")
        };
        let count: usize = field().parse().expect("the number of arguments comes first");
        Call { tool: field(), input: field(), arguments: (0..count).map(|_| field()).collect() }
    }

    /// Runs the call on the cluster, and returns the exit status and the output of the real tool.
    fn answer(mut self, run: &mut Run, machines: &mut Machines, folder: &Path) -> (u8, String) {
        if machines.take_failure(&format!("{} {}", self.tool, self.arguments.join(" "))) {
            return (u8::from(self.tool != "pd-ctl"), "connect: connection refused".to_owned());
        }
        if self.tool == "tiup"
            && let Some(answer) = machines.answer_tiup(run, &mut self.arguments)
        {
            return answer;
        }
        let last = self.arguments.last().cloned().unwrap_or_default();
        let has_fail = self.arguments.iter().any(|argument| argument == "--fail");
        self.arguments.retain(|argument| {
            !["--fail", "--silent", "--show-error"].contains(&argument.as_str())
        });
        let quoted = |word: &String| match word.strip_prefix("--jq=") {
            Some(filter) => format!("--jq='{filter}'"),
            None => word.clone(),
        };
        let arguments: Vec<_> = self.arguments.iter().map(quoted).collect();
        let line = format!("{} {}", self.tool, arguments.join(" "));
        match self.tool.as_str() {
            "sleep" => run_tool(run, &format!("wait {last}s"), 1),
            "jq" => {
                let is_slurped = self.arguments[0] == "-cs";
                let input = if is_slurped { slurp(&self.input) } else { self.input };
                let answer = jq::filter(&input, &last);
                (if answer.starts_with("jq: ") { 5 } else { 0 }, answer.trim_end().to_owned())
            }
            "pd-ctl" => run_tool(run, &line, 0),
            "tikv-ctl" => run_tool(run, &line, 255),
            // pd-recover ends with an error only if it cannot reach PD.
            "pd-recover" => {
                let failure = u8::from(!cluster(run).pd().members().has_majority());
                run_tool(run, &line, failure)
            }
            "curl" => run_tool(run, &line, if has_fail { 22 } else { 0 }),
            // In batch mode, the client prints nothing but rows.
            "mysql" => match run_tool(run, &last, 1) {
                (0, answer) if !answer.contains(" in set") => (0, String::new()),
                other => other,
            },
            "ssh" => machines.answer_ssh(run, &self.arguments),
            "tiup" => {
                if last == "scale-out.yml" {
                    let file = fs::read_to_string(folder.join(&last)).expect("it was written");
                    run_tool(run, &format!("echo '{}' > {last}", file.trim()), 1);
                }
                let begun = run_tool(run, &line, 1);
                if !cluster(run).tiup().is_busy() {
                    return begun;
                }
                type_line(run, "wait until tiup finished for at most 2h");
                (u8::from(cluster(run).tiup().has_failed()), type_line(run, "tiup cluster audit"))
            }
            _ => panic!("the simulation cannot answer {line}"),
        }
    }
}

/// Types a line. The tool ends with the status `failure` if the cluster refuses it.
fn run_tool(run: &mut Run, line: &str, failure: u8) -> (u8, String) {
    let request = parse(line).unwrap_or_else(|error| panic!("{line}: {error}"));
    let text = type_line(run, line).trim_end().to_owned();
    match last_answer(run, &request) {
        Some(answer) if answer.status == AnswerStatus::Done => (0, text),
        // pd-ctl hands only a good answer to jq.
        Some(answer) => (failure, answer.text.trim_end().to_owned()),
        None => (0, String::new()),
    }
}
