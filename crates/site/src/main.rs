//! The site generator, in four modes:
//!
//! - `site BUNDLE FOLDER [ADDRESS]` writes the site. `cargo xtask` calls this.
//! - `site FILE.scn` prints what a story's figure shows after each step, for its author.
//! - `site --sides` regenerates `sides.txt` and `first-act.txt`, the cached release comparisons.
//! - `site --dials` regenerates `dials.txt`, the cached marks of the dials.
#![expect(clippy::print_stdout, reason = "what is written for a terminal")]

use std::{env, fs, path::Path};

use anyhow::{Context, Result, bail};
use figure::Story;
use scenario::Scenario;
use site::Bundle;
use site::pages::outline::outline;
use text::Lang;

fn main() -> Result<()> {
    match env::args().skip(1).collect::<Vec<_>>().as_slice() {
        [flag] if flag == "--sides" => {
            let here = Path::new(env!("CARGO_MANIFEST_DIR"));
            fs::write(
                here.join("../explore/first-act.txt"),
                site::results::sides::first_act().to_string(),
            )?;
            fs::write(here.join("../explore/sides.txt"), site::results::sides::generate_table())?;
        }
        [flag] if flag == "--dials" => {
            let table = Path::new(env!("CARGO_MANIFEST_DIR")).join("dials.txt");
            fs::write(table, site::results::dial_marks::generate_table())?;
        }
        [file] => {
            let story = Story::from_scenario(&Scenario::parse(file, &fs::read_to_string(file)?)?);
            for lang in Lang::ALL {
                println!("{}", outline(&story, lang));
            }
        }
        [bundle, folder, address @ ..] if address.len() <= 1 => {
            let bundle = Bundle::read(Path::new(bundle))?;
            let files =
                site::build(&bundle, &site::stories(), address.first().map(String::as_str))?;
            fs::create_dir(folder).with_context(|| format!("cannot create {folder}"))?;
            for (name, content) in files {
                let path = Path::new(folder).join(name);
                fs::create_dir_all(path.parent().expect("it is in the folder"))?;
                fs::write(&path, content)
                    .with_context(|| format!("cannot write {}", path.display()))?;
            }
        }
        _ => bail!(
            "usage: site BUNDLE FOLDER [ADDRESS], site FILE.scn, site --sides, or site --dials"
        ),
    }
    Ok(())
}
