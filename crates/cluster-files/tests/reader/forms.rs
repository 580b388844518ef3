//! Seeded properties: the order and the form of the files never change a snapshot, and a cut or a
//! dropped column never leaves a fact looking complete.

use cluster_files::problem::ArchiveFault;
use cluster_files::{Problem, Snapshot};
use sim::prng::Prng;

use crate::samples::random::{Sample, sample};
use crate::samples::saved::{self, FORMS, Form, Rows};
use crate::samples::{facts, logs, read, shapes};

fn read_all(files: &[impl AsRef<[u8]>]) -> Snapshot {
    read(&files.iter().map(|bytes| ("it", bytes.as_ref())).collect::<Vec<_>>())
}

fn shuffle<T>(items: &mut [T], prng: &mut Prng) {
    (1..items.len()).for_each(|at| items.swap(at, prng.below(at + 1)));
}

#[test]
fn sql_in_any_form_and_order_gives_the_snapshot_of_pd_ctl() {
    for seed in 0..150 {
        let mut prng = Prng::new(seed);
        let Sample { results, of_pd } = sample(&mut prng);
        let expected = read_all(&[of_pd, saved::printed(&results[3], Form::Boxed)]);
        assert!(expected.problems.is_empty() && expected.has_tiflash_replicas, "{expected:#?}");

        let mut texts = results.map(|rows| saved::printed(&rows, FORMS[prng.below(FORMS.len())]));
        shuffle(&mut texts, &mut prng);
        let files = texts.each_ref().map(|text| saved::encoded(text, &mut prng));
        let mut found = match prng.below(4) {
            0 => read_all(&[saved::encoded(&texts.concat(), &mut prng)]),
            1 => {
                read_all(&[saved::packed(&files.each_ref().map(|it| ("a/b", &it[..])), &mut prng)])
            }
            2 => read_all(&files.map(|bytes| saved::gzip(&bytes))),
            _ => read_all(&files),
        };
        // Only some forms show that `tiflash_replica` has all its rows.
        found.has_tiflash_replicas = true;
        assert!(found == expected, "seed {seed}\n{}\n{:?}", texts.concat(), found.problems);
    }
}

/// These files contradict each other in stores, Regions, names and settings.
#[test]
fn the_order_of_the_files_never_matters() {
    for seed in 0..40 {
        let mut prng = Prng::new(seed);
        let mut files = shapes::all();
        files.push(facts::CONFIG.replace("2048", "0").replace("zone,host", "rack"));
        files.push(shapes::RULES.replace("\"count\":2", "\"count\":1"));
        files.push(shapes::SHOW.replace("10:46", "11:00"));
        for _ in 0..2 {
            let Sample { results, of_pd } = sample(&mut prng);
            files.extend(
                results.iter().map(|rows| saved::printed(rows, Form::Boxed)).chain([of_pd]),
            );
        }
        files.retain(|_| prng.below(3) != 0);
        let names: Vec<String> = (0..files.len()).map(|at| format!("file {at}")).collect();
        let mut named: Vec<(&str, &[u8])> =
            names.iter().zip(&files).map(|(name, text)| (&name[..], text.as_bytes())).collect();
        let expected = read(&named);
        shuffle(&mut named, &mut prng);
        assert_eq!(read(&named), expected, "seed {seed}");
    }
}

/// What a snapshot promises to have in full where it calls itself complete.
fn members(snapshot: &Snapshot) -> impl PartialEq + std::fmt::Debug {
    let states: Vec<_> = snapshot.stores.values().map(|it| (it.status, it.meta.engine)).collect();
    let peers: Vec<_> = snapshot.regions.iter().map(|it| (&it.start, &it.end, &it.peers)).collect();
    (states, peers, &snapshot.leaders, &snapshot.down_peers, &snapshot.pending_peers)
}

#[test]
fn a_dropped_column_or_row_never_looks_complete() {
    for seed in 0..4 {
        let mut prng = Prng::new(seed);
        let results = sample(&mut prng).results;
        let mut snapshot = |results: &[Rows; 4]| {
            read_all(
                &results.each_ref().map(|it| saved::printed(it, FORMS[prng.below(FORMS.len())])),
            )
        };
        let whole = snapshot(&results);
        for (which, rows) in results.iter().enumerate() {
            for (column, name) in rows[0].iter().enumerate() {
                let mut fewer = results.clone();
                fewer[which].iter_mut().for_each(|row| drop(row.remove(column)));
                let found = snapshot(&fewer);
                assert!(!found.is_complete() || members(&found) == members(&whole), "{name}");
                let is_whole = found.tiflash_replicas == whole.tiflash_replicas;
                assert!(!found.has_tiflash_replicas || is_whole, "{name}");
                assert_eq!(
                    found.stores.values().any(|it| it.has_labels),
                    which != 0 || !["STORE_ID", "LABEL"].contains(&&name[..])
                );
            }
            for row in (1..rows.len()).filter(|_| which < 3) {
                let mut fewer = results.clone();
                fewer[which].remove(row);
                let is_empty_store = which == 0 && rows[row][6] == "0";
                assert!(is_empty_store || !snapshot(&fewer).is_complete(), "{:?}", rows[row]);
            }
        }
    }
}

#[test]
fn a_cut_or_changed_archive_is_named() {
    let files = [("a", shapes::STORES.as_bytes()), ("b", logs::TIKV.as_bytes())];
    let damaged = Problem::Archive { file: "it".to_owned(), fault: ArchiveFault::Damaged };
    let tar = saved::tar(&files);
    for (archive, shortest) in [(saved::gzip(&tar), 2), (saved::zip(&files), 4), (tar, 512)] {
        assert_eq!(read_all(&[&archive]).problems, [Problem::NoRegions]);
        for at in (shortest..archive.len()).filter(|at| at % 16 == 0 || archive.len() < at + 9) {
            assert!(read_all(&[&archive[..at]]).problems.contains(&damaged), "{at}");
        }
    }
    let mut zip = saved::zip(&files);
    zip[60] ^= 1;
    assert!(read_all(&[zip]).problems.contains(&damaged));
}

#[test]
fn archives_have_limits() {
    let fault = |archive: &[u8]| {
        let Problem::Archive { fault, .. } = read_all(&[archive]).problems[0] else { return None };
        Some(fault)
    };
    let layers = |count| (0..count).fold(b"text".to_vec(), |inner, _| saved::gzip(&inner));
    assert_eq!([fault(&layers(4)), fault(&layers(5))], [None, Some(ArchiveFault::TooDeep)]);
    let many = saved::tar(&vec![("._a", &b""[..]); 10_001]);
    assert_eq!(fault(&many), Some(ArchiveFault::TooManyFiles));
    let mut encrypted = saved::zip(&[("a", b"text")]);
    let directory = encrypted.windows(4).position(|it| it == b"PK\x01\x02").expect("it has one");
    encrypted[directory + 8] |= 1;
    assert_eq!(fault(&encrypted), Some(ArchiveFault::Unsupported));
}

#[test]
fn a_workbook_is_named_and_counts_as_unread() {
    let xlsx = saved::zip(&[("xl/workbook.xml", b"<a/>"), ("[Content_Types].xml", b"<a/>")]);
    let ods = saved::zip(&[("mimetype", b"spreadsheet"), ("content.xml", b"<a/>")]);
    let xls = b"\xD0\xCF\x11\xE0\xA1\xB1\x1A\xE1\0\0".to_vec();
    for workbook in [saved::zip(&[("in/a.xlsx", &xlsx)]), xlsx, ods, xls] {
        let problems = read_all(&[workbook]).problems;
        let unread: Vec<_> = problems.iter().filter(|problem| problem.is_unread_file()).collect();
        assert_eq!(unread.len(), 1, "{problems:?}");
        assert!(unread[0].text(text::Lang::En).contains("Save each sheet as CSV"));
    }
}

#[test]
fn a_long_path_in_a_pax_archive_keeps_the_name_of_its_file() {
    let path = format!("{}/operators.json", "folder".repeat(20));
    let record = format!("{} path={path}\n", path.len() + "123 path=\n".len());
    let entries = [(tar::EntryType::XHeader, record.as_bytes()), (tar::EntryType::Regular, b"[]")];
    let mut archive = tar::Builder::new(Vec::new());
    for (kind, content) in entries {
        let mut header = tar::Header::new_ustar();
        header.set_entry_type(kind);
        header.set_size(content.len() as u64);
        archive.append_data(&mut header, &path[..100], content).expect("memory takes it");
    }

    let snapshot = read_all(&[archive.into_inner().expect("memory takes it")]);

    assert!(snapshot.operators.is_some(), "{:?}", snapshot.problems);
}

mod slow {
    use super::*;

    #[test]
    fn a_cut_result_never_looks_complete() {
        for (seed, form) in FORMS.into_iter().enumerate() {
            let mut prng = Prng::new(seed as u64);
            let texts = sample(&mut prng).results.map(|rows| saved::printed(&rows, form));
            let whole = read_all(&texts);
            for (which, text) in texts.iter().enumerate() {
                let is_tried = |at: &usize| text[..*at].ends_with('\n') || prng.below(30) == 0;
                for at in (0..text.len()).filter(|at| text.is_char_boundary(*at)).filter(is_tried) {
                    for part in [&text[..at], &text[at..]] {
                        let mut files = texts.each_ref().map(String::as_str);
                        files[which] = part;
                        let cut = read_all(&files);
                        assert!(!cut.is_complete() || members(&cut) == members(&whole), "{part}");
                        let is_whole = cut.tiflash_replicas == whole.tiflash_replicas;
                        assert!(!cut.has_tiflash_replicas || is_whole, "{part}");
                    }
                }
            }
        }
    }
}
