//! The name and the status lines of a *block*, which is the rows of one or several tables. The view
//! of the whole cluster and the close view both show them.
//!
//! *Wordings* are alternative texts, longest first.

use text::text;
use view::Lang;
use view::picture::TableBlock;
use view::scene::Grade;
use view::words::faults::texts;

use super::canvas::item::grade_sign;

/// The name of a block of rows: its caption, its table without the database, or "3 tables".
pub(crate) fn table_name(block: &TableBlock, lang: Lang) -> String {
    if let Some(caption) = &block.caption {
        return caption.name.clone();
    }
    match &block.tables[..] {
        [] => lang.text("picture-no-table").to_owned(),
        [(_, name)] => {
            let table = name.split_once('.').map_or(&**name, |(_, table)| table);
            if block.has_other_data {
                text!(lang, "picture-table-and-other", table)
            } else {
                table.to_owned()
            }
        }
        tables => text!(lang, "picture-tables", count = tables.len()),
    }
}

/// A line of a table's status.
pub(crate) struct StatusLine {
    pub(crate) grade: Grade,
    pub(crate) wordings: Vec<String>,
}

/// The status lines of a block (the rows of one or several tables): writes, then TiFlash, then lost
/// rows, or else lost writes if `shows_losses`. A block that comes from a real cluster's files has
/// a caption instead, and its only line is the fault that the caption names.
pub(crate) fn table_status(block: &TableBlock, shows_losses: bool, lang: Lang) -> Vec<StatusLine> {
    if let Some(caption) = &block.caption {
        let status = |(grade, wordings)| StatusLine { grade, wordings };
        return caption.fault.clone().into_iter().map(status).collect();
    }
    if block.tables.is_empty() {
        return Vec::new();
    }

    let writes = lang.text("picture-writes");
    let mut lines = vec![if block.accepts_writes {
        StatusLine { grade: Grade::Good, wordings: vec![format!("✓ {writes}")] }
    } else {
        let mut wordings = if block.accepts_some_writes {
            texts(&["picture-some-fail", "picture-some-fail-short"], lang)
        } else {
            texts(&["picture-writes-fail"], lang)
        };
        wordings.push(format!("✕ {writes}"));
        StatusLine { grade: Grade::Broken, wordings }
    }];

    if let Some(mut tiflash) = tiflash_status(block, lang) {
        // The narrowest gutter has no room for a space after the sign.
        tiflash.wordings.push(format!("{}TiFlash", grade_sign(tiflash.grade)));
        lines.push(tiflash);
    }
    if block.has_lost_rows {
        let wordings = texts(&["picture-rows-lost"], lang);
        lines.push(StatusLine { grade: Grade::AtRisk, wordings });
    } else if shows_losses && block.lost_writes > 0 {
        lines.push(StatusLine {
            grade: Grade::AtRisk,
            wordings: lost_writes(block.lost_writes, lang),
        });
    }
    lines
}

/// The status line of a block's TiFlash replicas, if it has any.
fn tiflash_status(block: &TableBlock, lang: Lang) -> Option<StatusLine> {
    let (percent, is_available) = block.tiflash?;
    // A read from TiFlash needs the Region's leader, just as a write does. So while writes fail,
    // calling the replica "available" would mislead, and the line is left out.
    if is_available && !block.accepts_writes {
        return None;
    }

    // TiDB does not count a copy on a store that is being scaled in, although it still works.
    if !is_available && block.has_leaving_tiflash_copy {
        let mut wordings =
            texts(&["picture-tiflash-leaving", "picture-tiflash-leaving-short"], lang);
        wordings.push(format!("{} TiFlash", grade_sign(Grade::AtRisk)));
        return Some(StatusLine { grade: Grade::AtRisk, wordings });
    }

    // TiDB's progress lags, and "0%" would contradict the learners in the picture.
    let is_available = is_available || (block.has_all_tiflash_copies && block.is_tiflash_in_use);
    if !is_available && block.has_all_tiflash_copies {
        let mut wordings = texts(&["picture-tiflash-copied", "picture-tiflash-copied-short"], lang);
        wordings.push(format!("{} TiFlash", grade_sign(Grade::AtRisk)));
        return Some(StatusLine { grade: Grade::AtRisk, wordings });
    }

    // TiDB's progress counts all wanted copies, so 50% would be read as half of the rows.
    if !is_available && let Some((count, wanted)) = block.partial_tiflash_copies {
        let wordings = vec![
            text!(lang, "picture-tiflash-copies", count, wanted),
            text!(lang, "picture-tiflash-copies-short", count, wanted),
            format!("TiFlash {count}/{wanted}"),
            format!("{} TiFlash", grade_sign(Grade::AtRisk)),
        ];
        return Some(StatusLine { grade: Grade::AtRisk, wordings });
    }

    // A replica that is not available is broken at 0% of progress, and otherwise only at risk.
    let (grade, long) = match (is_available, percent) {
        (true, _) if block.is_tiflash_unresponsive => {
            (Grade::Broken, text!(lang, "picture-tiflash-fails"))
        }
        (true, _) => (Grade::Good, "✓ TiFlash".to_owned()),
        (false, 0) => (Grade::Broken, text!(lang, "picture-tiflash-share", percent)),
        (false, _) => (Grade::AtRisk, text!(lang, "picture-tiflash-share", percent)),
    };
    let mut wordings = vec![long, format!("{} TiFlash", grade_sign(grade))];
    if !is_available {
        wordings.insert(1, format!("TiFlash {percent}%"));
    }
    Some(StatusLine { grade, wordings })
}

pub(crate) fn lost_writes(count: u64, lang: Lang) -> Vec<String> {
    vec![text!(lang, "picture-lost", count), text!(lang, "picture-lost-short", count)]
}
