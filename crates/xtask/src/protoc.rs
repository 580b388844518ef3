//! Provides `protoc` to the build script of raft-proto, unless the user has set `PROTOC`.

use std::{env, path::Path, process::Command};

use anyhow::Result;

/// Provides `protoc` to a native build in the workspace `root`.
///
/// There, raft-proto uses protobuf-build, which has no `protoc` of its own for Arm Macs, and
/// refuses any whose version is not 3.x. The vendored one works, but reports 31.1, so a shim
/// answers `--version` for it. Linux takes the shim too, so that every run of CI tests it.
/// Windows cannot run the shim, and protobuf-build has a `protoc` for it.
pub(crate) fn provide_for_native_build(cargo: &mut Command, root: &Path) {
    if cfg!(unix)
        && env::var_os("PROTOC").is_none()
        && let Ok(vendored) = protoc_bin_vendored::protoc_bin_path()
    {
        cargo.env("PROTOC", root.join("crates/xtask/assets/protoc-shim"));
        cargo.env("VENDORED_PROTOC", vendored);
    }
}

/// Provides `protoc` to a build for wasm. There, raft-proto uses prost, which takes any version.
pub(crate) fn provide_for_wasm(cargo: &mut Command) -> Result<()> {
    if env::var_os("PROTOC").is_none() {
        cargo.env("PROTOC", protoc_bin_vendored::protoc_bin_path()?);
    }
    Ok(())
}
