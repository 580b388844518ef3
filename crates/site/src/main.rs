//! Writes the static site: `site FOLDER [ADDRESS]`. For who writes a story, `site FOLDER FILE.scn`
//! writes only the page of this file, and prints what it shows.
#![expect(clippy::print_stdout, reason = "what is written for a terminal")]

use std::{env, fs, path::Path};

use anyhow::{Context, Result};
use figure::Story;
use scenario::Scenario;
use site::outline::outline;
use text::Lang;

fn main() -> Result<()> {
    let mut arguments = env::args().skip(1);
    let folder = arguments.next().context("usage: site FOLDER [ADDRESS | FILE.scn]")?;
    let folder = Path::new(&folder);
    match arguments.next() {
        Some(file) if file.ends_with(".scn") => {
            let story = Story::tell(&Scenario::parse(&file, &fs::read_to_string(&file)?)?);
            for lang in Lang::ALL {
                println!("{}", outline(&story, lang));
            }
            site::write_stories(folder, &[story], None)
        }
        address => site::write(folder, address.as_deref()),
    }
}
