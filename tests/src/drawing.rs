//! The rules of legibility that every drawing must follow, whatever it shows.

use figure::drawing::{ControlRole, Drawing, Shape, TextShape};
use sim::health::Code;
use view::Lang;
use view::judgement::short_reason;
use view::picture::Size;

/// The ways in which a drawing for a size is hard to read: text that is too small, leaves the
/// picture or runs into other text, a label between two replicas, a verdict without its reason,
/// controls that cannot be told apart, and an application that stands inside a zone.
pub fn faults(drawing: &Drawing, size: Size) -> Vec<String> {
    let mut faults = Vec::new();
    if drawing.width > f64::from(size.width) + 1.0 || drawing.height > f64::from(size.height) + 1.0
    {
        faults.push(format!("it needs {:.0}×{:.0} px", drawing.width, drawing.height));
    }

    let texts = drawing.items.iter().filter_map(|item| match &item.shape {
        Shape::Text(text) => Some(text),
        Shape::Box(..) | Shape::Glyph(..) | Shape::Curve(_) | Shape::Tear(_) => None,
    });
    let texts: Vec<_> = texts.collect();
    for (index, text) in texts.iter().enumerate() {
        let words = &text.content;
        let area = text.area();
        if text.size < f64::from(size.font) {
            faults.push(format!("“{words}” has {:.1} px", text.size));
        }
        let is_within = area.span.left > -2.0 && area.span.right() < drawing.width + 2.0;
        if !is_within || area.band.top < 0.0 || area.band.bottom() > drawing.height {
            faults.push(format!("“{words}” leaves the picture"));
        }
        for other in texts[..index].iter().filter(|other| other.area().overlaps(area)) {
            faults.push(format!("“{words}” runs into “{}”", other.content));
        }
        if is_between_replicas(text, drawing) {
            faults.push(format!("“{words}” may be taken for the replica below it"));
        }
    }

    faults.extend(verdict_without_reason(drawing));

    for (index, control) in drawing.controls.iter().enumerate() {
        let mut earlier = drawing.controls[..index].iter();
        if earlier.any(|other| (other.cluster, &other.target) == (control.cluster, &control.target))
        {
            faults.push(format!("two controls are {}", control.target));
        }
    }

    let parts = |name| drawing.items.iter().filter(move |item| item.part() == name);
    for (app, zone) in parts("app").flat_map(|app| parts("zone").map(move |zone| (app, zone))) {
        if let (Shape::Box(app, _), Shape::Box(zone, _)) = (&app.shape, &zone.shape)
            && app.overlaps(*zone)
        {
            faults.push("the application stands inside a zone".to_owned());
        }
    }
    faults
}

/// A fault if a drawing calls its cluster degraded or unavailable, and gives no reason.
fn verdict_without_reason(drawing: &Drawing) -> Option<String> {
    let verdict = drawing.texts().find(|text| ["△ Degraded", "✕ Unavailable"].contains(text))?;
    // The summary has the full reason, and the picture either that or a short one.
    let (_, health) = verdict.split_once(' ')?;
    let full = drawing.summary.rsplit(&format!("{health}: ")).next()?.trim_end_matches('.');
    let of_links = ["cut off from PD", "network link cut", "messages dropped", "messages delayed"];
    let of_findings = Code::ALL.iter().map(|code| short_reason(*code, Lang::En));
    let mut reasons = of_findings.chain(of_links).chain([full]);
    let words = drawing.texts().collect::<Vec<_>>().join(" ");
    if reasons.any(|reason| words.contains(reason)) {
        return None;
    }
    Some(format!("“{verdict}” has no reason"))
}

/// A fault for each text that is cut short. Only the names that users choose may be too long.
pub fn shortened_texts(drawing: &Drawing) -> impl Iterator<Item = String> {
    // After a space, the dots are a sign of their own: an address that does not answer.
    let shortened = drawing.texts().filter(|text| text.ends_with('…') && !text.ends_with(" …"));
    shortened.map(|text| format!("“{text}” is cut short"))
}

/// Whether the name of a role is not clearly nearer to the replica above it than to the next below.
fn is_between_replicas(text: &TextShape, drawing: &Drawing) -> bool {
    if !["Leader", "Follower", "Learner"].contains(&text.content.as_str()) {
        return false;
    }
    // On a phone the panels stand one above the other, each in a frame of its own.
    let mut clusters: Vec<_> = drawing.controls.iter().map(|control| control.cluster).collect();
    clusters.dedup();
    clusters.into_iter().any(|cluster| is_between_replicas_of(cluster, text, drawing))
}

fn is_between_replicas_of(cluster: usize, text: &TextShape, drawing: &Drawing) -> bool {
    let (x, y) = text.position;
    let replicas = drawing.controls.iter().filter(|control| {
        control.cluster == cluster
            && matches!(control.role, ControlRole::Replica(_))
            && (control.area.span.middle() - x).abs() < 1.0
    });
    let offsets: Vec<_> = replicas.map(|control| control.area.band.middle() - y).collect();
    let nearest = |sign: f64| {
        let distances = offsets.iter().map(|offset| offset * sign);
        distances.filter(|distance| *distance > 0.0).fold(f64::INFINITY, f64::min)
    };
    let above = nearest(-1.0);
    let below = nearest(1.0);
    above.is_finite() && below < above + 0.6 * text.size
}
