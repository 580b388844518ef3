//! How long `regionscope serve` takes until it has the front page, for `cargo xtask bench`: the
//! row's name and what was measured, with a tab between.

#![expect(clippy::print_stdout, reason = "a bench prints what it measured")]
#![expect(clippy::disallowed_types, reason = "a bench measures time")]

use std::path::Path;
use std::time::Instant;

use anyhow::{Context, Result};
use site::{Bundle, OnDemand};

fn main() -> Result<()> {
    let bundle = Bundle::of_site(Path::new("dist"))?;
    let begin = Instant::now();
    let site = OnDemand::of(bundle)?;
    site.file("index.html").context("there is no front page")?;
    let front = begin.elapsed().as_secs_f64();
    site.file(site::MANIFEST).context("there is no list of files")?;
    println!("serve\t{front:.2} s (all pages: {:.1} s)", begin.elapsed().as_secs_f64());
    Ok(())
}
