//! A student's progress in the short form that a learning platform stores. SCORM 1.2 has only
//! 4,096 characters for it, and some platforms change line breaks.
//!
//! ```text
//! 1:5f0c2a91S4,c41d07b3B7
//! ```
//!
//! The version comes first. Each begun exercise then has a hash of its ID, a letter for its status,
//! and the step to continue with. Entries are found by their hash, not by their position, so a
//! trainer can add lessons to a running course.

use crate::{LessonProgress, Progress, ProgressStatus, ScoredExercise, stable_hash};

const VERSION_MARK: &str = "1:";

/// The most exercises whose record is sure to fit. Each takes up to 13 characters.
pub const MAX_EXERCISES: usize = 300;
const MAX_STEP: usize = 999;

const LETTERS: [(ProgressStatus, char); 5] = [
    (ProgressStatus::Begun, 'B'),
    (ProgressStatus::Shown, 'N'),
    (ProgressStatus::Played, 'P'),
    (ProgressStatus::Assisted, 'A'),
    (ProgressStatus::Solved, 'S'),
];

fn hash(exercise: &ScoredExercise) -> String {
    format!("{:08x}", stable_hash(&exercise.id()) as u32)
}

/// The record of the student's `progress` in these exercises.
pub fn write(exercises: &[ScoredExercise], progress: &Progress) -> String {
    let mut entries = Vec::new();
    for exercise in exercises {
        let status = exercise.status(progress);
        let step = match exercise {
            ScoredExercise::Lesson(_) | ScoredExercise::Cause { .. } => {
                progress.lesson(&exercise.id()).step.min(MAX_STEP)
            }
            ScoredExercise::Drill(_) => 0,
        };
        if let Some((_, letter)) = LETTERS.iter().find(|(listed, _)| *listed == status) {
            entries.push(format!("{}{letter}{step}", hash(exercise)));
        }
    }
    format!("{VERSION_MARK}{}", entries.join(","))
}

/// The progress that a record has for these exercises. Damaged entries are left out.
pub fn read(exercises: &[ScoredExercise], record: &str) -> Progress {
    let entries = record.strip_prefix(VERSION_MARK).unwrap_or_default();
    let mut progress = Progress::default();
    for exercise in exercises {
        let hash = hash(exercise);
        let entry = entries.split(',').find_map(|entry| entry.strip_prefix(&hash));
        let Some(LessonProgress { step, status }) = entry.and_then(parse_entry) else { continue };
        match exercise {
            ScoredExercise::Lesson(_) | ScoredExercise::Cause { .. } => {
                progress.record_step(&exercise.id(), step);
                progress.finish_lesson(&exercise.id(), status);
            }
            ScoredExercise::Drill(key) => progress.finish_drill(*key, status),
        }
    }
    progress
}

/// Parses the part of an entry after its hash.
fn parse_entry(entry: &str) -> Option<LessonProgress> {
    let (status, letter) = LETTERS.into_iter().find(|(_, letter)| entry.starts_with(*letter))?;
    Some(LessonProgress { step: entry.strip_prefix(letter)?.parse().ok()?, status })
}
