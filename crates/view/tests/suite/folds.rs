//! Long logs fold, and keep their commands where they differ.

use crate::support::{at_end, seek};
use view::Page;
use view::geometry::LogColumn;
use view::msg::Msg;
use view::panel::LogTable;
use view::store::Store;

/// S1 and S2 have `old` entries from index 42 on, where the others have a no-op and `new` entries.
fn diverged(old: usize, new: usize) -> Store {
    at_end(&format!(
        "at 0us timeout S1; {}at 400ms partition S1 S2 | S3 S4 S5; {}{}at 1.4s heal; end 2s",
        "at 200ms put a 1; ".repeat(40),
        "at 450ms put old 1 to S1; ".repeat(old),
        "at 1.2s put new 1; ".repeat(new)
    ))
}

fn table(store: &mut Store) -> LogTable {
    Page::of(store, false).run.logs.table.clone()
}

#[test]
fn the_first_conflict_keeps_its_commands_and_the_whole_suffix_is_marked() {
    for (old, new) in [(3, 60), (60, 3), (50, 50), (1, 0)] {
        let mut store = diverged(old, new);
        seek(&mut store, 1_390);
        for width in [280, 346, 600, 1_200] {
            store.dispatch(Msg::SetLogWidth(width));
            let table = table(&mut store);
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
    let mut store = diverged(3, 12);
    seek(&mut store, 1_390);
    let before = table(&mut store);
    while store.timeline().now() < sim::Time::ms(1_700) {
        store.dispatch(Msg::StepForward);
        assert_eq!(table(&mut store).columns, before.columns);
    }
    seek(&mut store, 1_800);
    assert_ne!(table(&mut store).columns, before.columns);
}

#[test]
fn an_opened_index_has_a_column_until_it_is_closed() {
    let mut store = diverged(0, 0);
    let folded = table(&mut store);
    store.dispatch(Msg::OpenStack(LogColumn { first: 17, last: 17 }));
    let ends: Vec<u64> = table(&mut store).columns.iter().map(|column| column.last).collect();
    assert_eq!(ends, [16, 17, 18, 19, 20, 21, 42]);

    store.dispatch(Msg::CloseStack);
    assert_eq!(table(&mut store), folded);
}
