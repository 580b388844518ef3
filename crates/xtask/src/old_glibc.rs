//! Builds the program for an old glibc, so that the Linux archive runs on RHEL 8.
//!
//! A linker binds each function to its newest version in the glibc of the build machine, and older
//! systems then refuse the program. Zig can link against any version, and cargo-zigbuild makes it
//! Cargo's linker and C compiler. Unlike a static program, the result still resolves host names
//! through NSS, and has glibc's allocator.

use std::{env, path::Path, process::Command};

use anyhow::{Context, Result, ensure};

use crate::workspace::{self, Workspace};
use crate::zig::ZigToolchain;

/// The glibc of RHEL 8. Ubuntu 20.04 has 2.31.
const GLIBC_VERSION: &str = "2.28";

/// The beginnings of the names of glibc's own libraries.
const GLIBC_LIBRARIES: [&str; 7] =
    ["ld-linux", "libc.so", "libdl.so", "libm.so", "libpthread.so", "librt.so", "libutil.so"];

/// The counterpart of `cargo build`. It writes into the subfolder [`target_triple`].
pub(crate) fn cargo_build(workspace: &Workspace, zig: &ZigToolchain) -> Result<Command> {
    zig.cargo(workspace, "zigbuild", &format!("{}.{GLIBC_VERSION}", target_triple()))
}

pub(crate) fn target_triple() -> String {
    format!("{}-unknown-linux-gnu", env::consts::ARCH)
}

/// Fails if readelf is missing. [`check_program`] would notice that only after the long build.
pub(crate) fn require_readelf(workspace: &Workspace) -> Result<()> {
    workspace::stdout_of(workspace.command("readelf").arg("--version"))
        .context("readelf is needed to check the program; install the package binutils")?;
    Ok(())
}

/// Fails if the ELF file `program` needs a newer glibc, or any other library.
pub(crate) fn check_program(workspace: &Workspace, program: &Path) -> Result<()> {
    let mut readelf = workspace.command("readelf");
    readelf.args(["--wide", "--dynamic", "--version-info"]).arg(program).env("LC_ALL", "C");
    let listing = workspace::stdout_of(&mut readelf).context("readelf cannot read the program")?;
    check_listing(&listing)?;
    println!("   the program needs no more than glibc {GLIBC_VERSION}");
    Ok(())
}

/// Checks the libraries and the symbol versions in the output of readelf.
fn check_listing(listing: &str) -> Result<()> {
    let words_after = |label: &str| -> Vec<&str> {
        listing.split(label).skip(1).filter_map(|rest| rest.split([' ', ']']).next()).collect()
    };
    let libraries = words_after("Shared library: [");
    let versions = words_after("Name: ");
    ensure!(!libraries.is_empty() && !versions.is_empty(), "readelf shows no use of glibc");

    for library in libraries {
        let is_glibc = GLIBC_LIBRARIES.iter().any(|name| library.starts_with(name));
        ensure!(is_glibc, "the program needs {library}, which is not part of glibc");
    }
    for version in versions {
        // A version without a number, such as GLIBC_ABI_DT_RELR, marks a feature of newer loaders.
        let numbers = version.strip_prefix("GLIBC_").and_then(parse_version);
        ensure!(
            numbers.is_some() && numbers <= parse_version(GLIBC_VERSION),
            "the program needs {version}, which glibc {GLIBC_VERSION} lacks"
        );
    }
    Ok(())
}

fn parse_version(version: &str) -> Option<Vec<u32>> {
    version.split('.').map(|number| number.parse().ok()).collect()
}

#[cfg(test)]
mod tests {
    use super::check_listing;

    const LISTING: &str = "
 0x0000000000000001 (NEEDED)             Shared library: [libc.so.6]
 0x0000000000000001 (NEEDED)             Shared library: [libm.so.6]

Version needs section '.gnu.version_r' contains 1 entry:
  000000: Version: 1  File: libc.so.6  Cnt: 3
  0x0010:   Name: GLIBC_2.2.5  Flags: none  Version: 2
  0x0020:   Name: GLIBC_2.28  Flags: none  Version: 3
  0x0030:   Name: GLIBC_2.9  Flags: none  Version: 4
";

    #[test]
    fn versions_up_to_that_of_rhel_8_are_accepted() -> anyhow::Result<()> {
        check_listing(LISTING)
    }

    #[test]
    fn a_newer_version_or_another_library_is_named() {
        for (accepted, refused) in [
            ("GLIBC_2.28", "GLIBC_2.29"),
            ("GLIBC_2.28", "GLIBC_3.0"),
            ("GLIBC_2.28", "GLIBC_ABI_DT_RELR"),
            ("libm.so.6", "libcrypto.so.3"),
        ] {
            let error = check_listing(&LISTING.replace(accepted, refused)).expect_err(refused);

            assert!(error.to_string().contains(refused), "{error}");
        }
    }

    #[test]
    fn a_listing_that_shows_nothing_is_refused() {
        assert!(check_listing("There is no dynamic section in this file.").is_err());
    }
}
