//! Lints the JavaScript, checks its types, and runs the tests that need no browser. All three are
//! in `tests/javascript`.

use anyhow::Result;

use crate::{
    npm,
    workspace::{self, Workspace},
};

/// Runs ESLint, then tsc for the scripts of pages and for those of workers, then the tests.
pub(crate) fn check(workspace: &Workspace) -> Result<()> {
    npm::require_node(workspace)?;
    let folder = workspace.root().join("tests/javascript");
    npm::install(workspace, &folder, &["--no-save"])?;
    let run = |tool: &str, flag: &str, configuration: &str| {
        let mut node = workspace.command("node");
        node.arg(folder.join("node_modules").join(tool));
        workspace::run(node.arg(flag).arg(folder.join(configuration)))
    };
    run("eslint/bin/eslint.js", "--config", "eslint.config.js")?;
    run("typescript/bin/tsc", "--project", "tsconfig.json")?;
    run("typescript/bin/tsc", "--project", "tsconfig.worker.json")?;

    // Without a path, Node runs each `*.test.js` below its working directory.
    workspace::run(workspace.command("node").current_dir(&folder).arg("--test"))
}
