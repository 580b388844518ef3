//! An installed program works in an empty folder. REGIONSCOPE_PROGRAM says where it is.

use std::{env, path::Path, process::Command};

use anyhow::{Context, Result, ensure};
use tests::{browser::Browser, driver::Driver, playground};

fn regionscope(arguments: &str, folder: &Path) -> Result<Command> {
    let program = env::var_os("REGIONSCOPE_PROGRAM").context("run `cargo xtask try-install`")?;
    let mut command = Command::new(program);
    command.args(arguments.split(' ')).current_dir(folder).env_clear();
    // Windows cannot open a socket without this variable.
    if let Some(system_root) = env::var_os("SystemRoot") {
        command.env("SystemRoot", system_root);
    }
    Ok(command)
}

#[test]
fn served_site_shows_the_bug_beside_its_fix_and_plans() -> Result<()> {
    let empty = tempfile::tempdir()?;
    let server = Driver::start(&mut regionscope("serve", empty.path())?)?;
    let site = format!("http://127.0.0.1:{}/", server.port());
    let browser = Browser::with_own_process()?;
    browser.go(&site)?;
    playground::skip_to_contrast(&browser)?;
    browser.go(&format!("{site}plan.html"))?;
    browser.find("[data-do=example]")?.click()?;
    let advice = browser.find(".result .first-step")?.text()?;
    ensure!(advice.contains("Start store 4 or store 8"), "the plan says {advice:?}");
    let errors = browser.console_errors()?;
    ensure!(errors.is_empty(), "on the console: {errors:#?}");
    Ok(())
}

#[test]
fn site_and_figure_need_no_checkout() -> Result<()> {
    let empty = tempfile::tempdir()?;
    for (arguments, written) in [
        ("site --out www", "www/zh/incidents/pd-6107.html"),
        ("site --out www", "www/zh/docs/diagnose.html"),
        ("figure 18440", "tikv-18440/lab/index.html"),
        ("figure 18440 --single-file", "tikv-18440.html"),
    ] {
        ensure!(regionscope(arguments, empty.path())?.status()?.success(), "{arguments} fails");
        ensure!(empty.path().join(written).is_file(), "{arguments} writes no {written}");
    }
    Ok(())
}
