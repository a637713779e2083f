//! Long logs fold, and keep their commands where they differ.

use crate::support::{WithRun, at_end, seek};
use view::{Lab, Page};
use view_player::PlayerMsg;
use view_player::geometry::LogColumn;
use view_player::panel::LogTable;

/// S1 and S2 have `old` entries from index 42 on, where the others have a no-op and `new` entries.
fn diverged(old: usize, new: usize) -> Lab {
    at_end(&format!(
        "at 0us timeout S1; {}at 400ms partition S1 S2 | S3 S4 S5; {}{}at 1.4s heal; end 2s",
        "at 200ms put a 1; ".repeat(40),
        "at 450ms put old 1 to S1; ".repeat(old),
        "at 1.2s put new 1; ".repeat(new)
    ))
}

fn table(lab: &mut Lab) -> LogTable {
    Page::of(lab, false).run().logs.panel.table.clone()
}

#[test]
fn the_first_conflict_keeps_its_commands_and_the_whole_suffix_is_marked() {
    for (old, new) in [(3, 60), (60, 3), (50, 50), (1, 0)] {
        let mut lab = diverged(old, new);
        seek(&mut lab, 1_390);
        for width in [280, 346, 600, 1_200] {
            lab.dispatch(PlayerMsg::SetLogWidth(width));
            let table = table(&mut lab);
            let slot = table.columns.iter().position(|it| (it.first, it.last) == (42, 42)).unwrap();
            for (number, row) in (1..).zip(&table.rows) {
                let label = &row.cells[slot].as_ref().unwrap().label;
                assert_eq!(label, if number <= 2 { "old=1" } else { "noop" });
                for (position, cell) in row.cells.iter().flatten().enumerate() {
                    assert_eq!(cell.conflicts, number <= 2 && position >= slot);
                }
            }
        }
    }
}

#[test]
fn stepping_through_a_repair_moves_no_column_and_a_seek_folds_again() {
    let mut lab = diverged(3, 12);
    seek(&mut lab, 1_390);
    let before = table(&mut lab);
    while lab.player().timeline().now() < sim::Time::ms(1_700) {
        lab.dispatch(PlayerMsg::StepForward);
        assert_eq!(table(&mut lab).columns, before.columns);
    }
    seek(&mut lab, 1_800);
    assert_ne!(table(&mut lab).columns, before.columns);
}

#[test]
fn an_opened_index_has_a_column_until_it_is_closed() {
    let mut lab = diverged(0, 0);
    let folded = table(&mut lab);
    lab.dispatch(PlayerMsg::OpenStack(LogColumn { first: 17, last: 17 }));
    let ends: Vec<u64> = table(&mut lab).columns.iter().map(|column| column.last).collect();
    assert_eq!(ends, [16, 17, 18, 19, 20, 21, 42]);

    lab.dispatch(PlayerMsg::CloseStack);
    assert_eq!(table(&mut lab), folded);
}
