//! Tests the responses at each stage of the first build, with the real template and scripts.

use anyhow::Context;
use page_template::page_references;
use server::Request;
use tempfile::TempDir;

use super::waiting_page::NOT_READY;
use super::*;
use crate::{bundle, quiet};

/// A build whose stages the test finishes, without a compiler.
struct StagedBuild {
    site: ServedSite,
    folder: TempDir,
}

impl StagedBuild {
    /// `dist` has pages from the start, as it has after an earlier build.
    fn start() -> Result<StagedBuild> {
        let folder = tempfile::tempdir()?;
        let dist = folder.path().join("dist");
        fs::create_dir(&dist)?;
        for page in ["index.html", "plan.html", "404.html"] {
            fs::write(dist.join(page), format!("generated {page}"))?;
        }
        let site = ServedSite::new(dist, early_files::for_waiting_page(Workspace::find().root())?);
        Ok(StagedBuild { site, folder })
    }

    fn finish_lab_module(&self) -> Result<()> {
        let workspace = Workspace::find();
        let bundle = self.folder.path().join("bundle");
        bundle::collect_sources(&workspace, &bundle)?;
        for file in ["regionscope.js", "regionscope_bg.wasm"] {
            fs::write(bundle.join(file), "compiled")?;
        }
        self.site.add_early_files(early_files::for_app(workspace.root(), &bundle)?);
        self.site.show_stage(BuildStage::OtherModules);
        // The next build empties the bundle's folder.
        folder::remove(&bundle)
    }

    #[track_caller]
    fn get(&self, target: &str, status: u16) -> String {
        let response =
            self.site.respond(&Request { target: target.to_owned(), accepts_gzip: false });
        assert_eq!(response.status, status, "{target}");
        String::from_utf8_lossy(&response.body).into_owned()
    }
}

#[test]
fn an_address_shows_the_progress_until_it_is_built() -> Result<()> {
    let build = StagedBuild::start()?;
    build.site.show_activity("Compiling web v1.0.0 (/src/web)");
    let page = build.get("/", NOT_READY);
    assert!(page.contains(">Compiling web v1.0.0<"), "{page}");
    assert!(!page.contains("Open the playground"), "{page}");
    for file in page_references(&page) {
        build.get(file, 200);
    }
    assert!(page.contains(r#"src="/lab/playground.gif""#), "{page}");
    assert!(build.get("/lab/playground.gif", 200).starts_with("GIF89a"));
    assert!(page.contains(r#"srcset="/lab/contrast.svg""#), "{page}");
    assert!(build.get("/lab/contrast.svg", 200).contains("<svg"));
    assert!(build.get("/lab/waiting.js", 200).contains(&format!("NOT_READY = {NOT_READY};")));

    build.finish_lab_module()?;
    assert!(build.get("/plan.html", NOT_READY).contains("Open the playground"));
    assert!(build.get("/zh/plan.html", NOT_READY).contains(r#"data-lang="zh""#));

    build.site.mark_complete();
    assert_eq!(build.get("/plan.html", 200), "generated plan.html");
    assert_eq!(build.get("/missing.html", 404), "generated 404.html");
    Ok(())
}

#[test]
fn the_live_pages_need_only_the_module_of_the_lab() -> Result<()> {
    let build = StagedBuild::start()?;
    build.finish_lab_module()?;
    for (address, attributes, lab_folder) in [
        ("/", r#"data-lang="en" data-mode="playground""#, "lab/"),
        ("/zh/playground.html", r#"data-lang="zh" data-mode="playground""#, "../lab/"),
        ("/course/?lesson=a", r#"data-lang="en" data-mode="course""#, "../lab/"),
        ("/zh/course/", r#"data-lang="zh" data-mode="course""#, "../../lab/"),
    ] {
        let page = build.get(address, 200);
        assert!(page.contains(attributes) && page.contains("forward.js"), "{page}");
        for file in page_references(&page) {
            let name =
                file.strip_prefix(lab_folder).with_context(|| format!("{address}: {file}"))?;
            build.get(&format!("/lab/{name}"), 200);
        }
    }
    assert!(build.get("/lab/", 200).contains(r#"data-mode="lab""#));
    build.get("/lab", 307);
    Ok(())
}

#[test]
fn an_open_playground_finds_its_files_after_the_whole_site_has_arrived() -> Result<()> {
    let build = StagedBuild::start()?;
    build.finish_lab_module()?;
    build.site.mark_complete();
    assert_eq!(build.get("/", 200), "generated index.html");
    for file in ["regionscope_bg.wasm", "library.txt", "explore-worker.js", "download.js"] {
        build.get(&format!("/lab/{file}"), 200);
    }
    Ok(())
}

#[test]
fn a_failure_shows_the_output_of_cargo_as_text_until_the_next_build() -> Result<()> {
    let build = StagedBuild::start()?;
    build.finish_lab_module()?;
    let failed = quiet::run(&mut Workspace::find().cargo(&["--<b>"]), "compiling");
    build.site.show_failure(&failed.context("it does not compile").expect_err("no such flag"));

    let page = build.get("/plan.html", NOT_READY);
    for text in ["The build has failed", "unexpected argument '--&lt;b>'", "it does not compile"] {
        assert!(page.contains(text), "{page}");
    }
    build.get("/", 200);

    build.site.show_stage(BuildStage::LabModule);
    assert!(!build.get("/plan.html", NOT_READY).contains("failed"));
    Ok(())
}
