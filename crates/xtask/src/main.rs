//! The project's tasks: `cargo xtask serve`, `test`, `build` and the others of [`USAGE`].
//!
//! This is one Rust program instead of scripts, so that each task works wherever rustup and a C
//! compiler are installed: it adds the wasm target, binds and optimises the page, and finds the
//! browser. Start reading at [`run`], which dispatches to one module for each task.
#![expect(clippy::print_stdout, reason = "a task tells its user on the terminal how it goes")]

mod bench;
mod browser_tests;
mod browsers;
mod bundle;
mod cargo_deny;
mod checks;
mod chromium;
mod dist;
mod embed;
mod folder;
mod fuzz;
mod javascript;
mod licences;
mod lighthouse;
mod manual;
mod native_tests;
mod npm;
mod old_glibc;
mod optimise;
mod page;
mod pictures;
mod protoc;
mod quiet;
mod serve;
mod site_stamp;
mod sizes;
mod stopwatch;
mod sweep;
mod test_program;
mod tools;
mod workspace;
mod zig;

use std::process::ExitCode;

use anyhow::{Context, Result, bail};

use crate::{bundle::Profile, page::BuildOptions, workspace::Workspace};

const USAGE: &str = "\
The project's tasks

cargo xtask serve [--port 8080]  serve the site as it is built, playground first; rebuild on change
cargo xtask quick [-- TEST…]     run the native tests that are neither slow nor random, or the
                                 named tests
cargo xtask test                 run the same, the doctests, and the main journeys in Chromium
cargo xtask test remaining       run what CI adds: the slow and the random tests, the other browser
                                 tests, and the linters
cargo xtask test systems         type-check everything for macOS and Windows
cargo xtask test CHECK… [--release] [-- TEST…]
                                 run only the named checks and tests; with --release on the page as
                                 it is published
cargo xtask third-party FOLDER   compare with the tests of PD and TiKV, and read operators' pastes
cargo xtask build [--address https://HOST/PATH/]
                                 leave the static site in dist/ and print its sizes; the address is
                                 for search engines and previews
cargo xtask dist                 pack the program with the site inside into target/archives/
cargo xtask try-install          install the last commit both ways, and play an incident with each
cargo xtask screenshots          take pictures of the page in every size, theme and language
cargo xtask animation            render the README's animation of the tour
cargo xtask sides                record how each incident ends in each release
cargo xtask dials                record how each incident ends at each value of its dial
cargo xtask lighthouse           print how Lighthouse judges the page
cargo xtask embed                put figures into sites of mdBook, Hugo and Docusaurus, and try them
cargo xtask bench                print the budgets beside what is measured
cargo xtask sweep [--seeds N] [--tikv 8.5.2] [--from S] [--scripts] [--table FIDELITY.md]
                                 try random clusters and faults; name and shorten what fails
cargo xtask fuzz [--seeds N] [--from S]
                                 damage everything that can be typed, linked or opened
cargo xtask exam [--seeds N] [--from S]
                                 diagnose random clusters with faults, and try the advice";

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    match run(&arguments) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("\nxtask: {error:#}");
            ExitCode::FAILURE
        }
    }
}

/// Runs the task that the command line names.
fn run(arguments: &[String]) -> Result<()> {
    let workspace = Workspace::find();
    let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
    match words.as_slice() {
        ["serve"] => serve::serve(&workspace, serve::DEFAULT_PORT),
        ["serve", "--port", port] => {
            let port = port.parse().with_context(|| format!("{port:?} is not a port"))?;
            serve::serve(&workspace, port)
        }
        ["quick", ..] => checks::run(&workspace, &words),
        ["test", names @ ..] => checks::run(&workspace, names),
        ["build"] => {
            page::build(&workspace, BuildOptions::RELEASE)?;
            sizes::report(&workspace)
        }
        ["build", "--address", address] => {
            page::build(
                &workspace,
                BuildOptions { address: Some(address), ..BuildOptions::RELEASE },
            )?;
            sizes::report(&workspace)
        }
        // For the program's build script.
        ["bundle"] => bundle::build(&workspace, Profile::Release, &workspace.bundle()),
        ["third-party", folder] => native_tests::third_party(&workspace, folder),
        ["third-party"] => bail!("name the folder that has `cases` and `corpus`"),
        ["dist"] => dist::run(&workspace),
        ["try-install"] => dist::try_install(&workspace),
        ["bench"] => bench::run(&workspace),
        ["embed"] => embed::run(&workspace),
        ["lighthouse"] => {
            page::build(&workspace, BuildOptions::RELEASE)?;
            lighthouse::run(&workspace)
        }
        ["screenshots"] => pictures::screenshots(&workspace),
        ["sides"] => page::record_sides(&workspace),
        ["dials"] => page::record_dials(&workspace),
        ["animation"] => pictures::animation(&workspace),
        ["fuzz", arguments @ ..] => fuzz::run(&workspace, &fuzz::FUZZ, arguments),
        ["exam" | "judge", arguments @ ..] => fuzz::run(&workspace, &fuzz::EXAM, arguments),
        ["sweep", arguments @ ..] => sweep::run(&workspace, arguments),
        [] | ["help" | "--help" | "-h"] => {
            println!("{USAGE}");
            Ok(())
        }
        _ => bail!("no such task: {}\n\n{USAGE}", words.join(" ")),
    }
}
