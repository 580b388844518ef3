//! Lints the JavaScript and checks its types, as `tests/javascript` configures it.

use anyhow::Result;

use crate::{
    browsers, npm,
    workspace::{self, Workspace},
};

/// Runs ESLint, then tsc for the scripts of pages and for those of workers.
pub(crate) fn check(workspace: &Workspace) -> Result<()> {
    browsers::ensure_npm(workspace)?;
    let folder = workspace.root().join("tests/javascript");
    npm::install(workspace, &folder, &["--no-save"])?;
    let run = |tool: &str, flag: &str, configuration: &str| {
        let mut node = workspace.command("node");
        node.arg(folder.join("node_modules").join(tool));
        workspace::run(node.arg(flag).arg(folder.join(configuration)))
    };
    run("eslint/bin/eslint.js", "--config", "eslint.config.js")?;
    run("typescript/bin/tsc", "--project", "tsconfig.json")?;
    run("typescript/bin/tsc", "--project", "tsconfig.worker.json")
}
