//! The verdicts on the files that a real PD printed before and after seven recoveries.

use std::fs;

use diagnosis::{Report, ReportOptions};
use expect_test::expect;
use tests::{exam, operator, project};

#[test]
fn each_recorded_recovery_has_its_verdicts() {
    let root = project::root().join("tests/recorded/recoveries");
    let mut folders: Vec<_> =
        fs::read_dir(root).expect("it is there").map(|it| it.expect("it is").path()).collect();
    folders.retain(|folder| folder.is_dir());
    folders.sort();
    let mut verdicts = String::new();
    for folder in folders {
        for names in [
            &["store.json", "region.json"][..],
            &["store-after.json", "region-after.json", "commands.txt"],
        ] {
            let file = |name: &&str| {
                ((*name).to_owned(), fs::read_to_string(folder.join(name)).expect("it is there"))
            };
            let input = operator::read(&names.iter().map(file).collect::<Vec<_>>());
            let report = Report::new(&input, &ReportOptions::default());
            let (folder, codes) = (
                folder.file_name().expect("it has a name").display(),
                exam::codes(&report.findings),
            );
            verdicts +=
                &format!("{folder} {}: {} {}\n", names[0], report.health.name(), codes.join(" "));
            assert_ne!(report.health.name(), "unknown", "{verdicts}");
        }
    }
    expect![[r#"
        01-8.5.7 store.json: unavailable no-majority store-down few-replicas
        01-8.5.7 store-after.json: degraded few-replicas dead-peer recovery-damage
        02-8.5.7 store.json: unavailable no-majority store-down
        02-8.5.7 store-after.json: degraded dead-peer recovery-damage
        04-8.5.7 store.json: unavailable no-majority store-down few-replicas
        04-8.5.7 store-after.json: degraded dead-peer recovery-damage
        06-8.5.7 store.json: unavailable no-majority store-down few-replicas
        06-8.5.7 store-after.json: degraded few-replicas dead-peer recovery-damage
        09-6.5.12 store.json: unavailable no-majority store-down few-replicas
        09-6.5.12 store-after.json: degraded few-replicas dead-peer recovery-damage
        12-7.1.6 store.json: unavailable no-majority store-down few-replicas
        12-7.1.6 store-after.json: degraded few-replicas dead-peer recovery-damage
        14-8.5.2 store.json: unavailable no-majority store-down few-replicas
        14-8.5.2 store-after.json: degraded few-replicas dead-peer recovery-damage
    "#]]
    .assert_eq(&verdicts);
}
