//! Exports one cluster, up to the shown moment, as a file for other programs.

use figure::drawing;
use view::export::mermaid::{MAX_ROWS, mermaid};

use super::{ShareContext, ShareRequest, file_name};
use crate::messages::Effect;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExportFormat {
    Svg,
    /// The scene on the screen with the narrator's texts, as a slide.
    Png,
    /// The rows of the view Messages as a sequence diagram.
    Mermaid,
}

impl ExportFormat {
    /// The suffix of its file names.
    pub(crate) fn file_suffix(self) -> &'static str {
        match self {
            ExportFormat::Svg => ".svg",
            ExportFormat::Png => ".png",
            ExportFormat::Mermaid => ".mmd",
        }
    }
}

/// The part of a file's name that tells the clusters apart.
const CLUSTER_LETTERS: [&str; 4] = ["-a", "-b", "-c", "-d"];

/// Returns the request that downloads the cluster at index `cluster` in this format.
pub(super) fn export(
    format: ExportFormat,
    cluster: usize,
    context: &ShareContext<'_>,
) -> ShareRequest {
    let session = &context.runs.current;
    let lang = context.lang;
    // The choice may be left over from a run with more clusters.
    let cluster = cluster.min(context.runs.frame.clusters.len() - 1);
    let view = &context.runs.frame.clusters[cluster];

    // The file is named after the cluster's letter. A mixture of behaviors has no release to name.
    let letter = CLUSTER_LETTERS[cluster % CLUSTER_LETTERS.len()];
    let name = file_name(&session.scenario, &format!("{letter}{}", format.file_suffix()));
    let release = session.behaviors()[cluster].release_name(&session.scenario).unwrap_or_default();
    let title = format!("{} · TiKV {release}", session.run().scenario().title.get(lang));

    let (media_type, text) = match format {
        ExportFormat::Svg => ("image/svg+xml", drawing::export(view, &title, lang)),
        ExportFormat::Png => return ShareRequest::SaveSlide(name),
        ExportFormat::Mermaid => {
            let shown = context.sequence.and_then(|shown| Some((shown, shown.side_of(cluster)?)));
            let Some((sequence, side)) = shown else { return ShareRequest::Effects(Vec::new()) };
            ("text/plain", mermaid(sequence, side, sequence.page(MAX_ROWS), lang))
        }
    };
    ShareRequest::Effects(vec![Effect::Download { name, kind: media_type, text }])
}
