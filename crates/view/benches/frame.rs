//! Measures the view model of the page, after a thousand records and after a million: playing
//! on, rewound, panned, zoomed, and as a whole, and the algorithm. Prints the figures without judging them.

#![allow(clippy::float_arithmetic, reason = "times are printed, and decide nothing")]

use raft::NodeId;
use scenario::Language;
use sim::{ServerAction, Time};
use std::hint::black_box;
use std::time::Instant;
use view::msg::Msg;
use view::{Lab, Page};
use view_player::PlayerMsg;
use view_player::choice::Theme;
use view_player::tools::AlgorithmView;

const ROUNDS: usize = 200;

/// A run of so many records, with a crash or a restart and a request now and then.
fn played(records: u64) -> Lab {
    let mut lab = Lab::open("https://example.org/", "", Language::ENGLISH, Theme::System);
    lab.dispatch(PlayerMsg::SetSpeed(40));

    // Each action encodes all earlier ones for the link, so a longer run gets longer pauses, not more actions.
    let ticks_per_step = 8 * records.div_ceil(30_000);
    let mut step = 0_u64;
    while lab.player().timeline().record() < records {
        if !lab.player().is_moving() {
            lab.dispatch(PlayerMsg::PlayOrPause);
        }
        for _ in 0..ticks_per_step {
            lab.dispatch(PlayerMsg::Tick(16.0));
        }
        let server = NodeId::new((step / 2 % 5 + 1) as u8).expect("S1 to S5");
        lab.dispatch(PlayerMsg::Act(match step % 2 {
            0 => ServerAction::Crash(server).into(),
            _ => ServerAction::Restart(server).into(),
        }));
        lab.dispatch(PlayerMsg::TypeRequest(format!("put x {step}")));
        lab.dispatch(PlayerMsg::SendRequest);
        step += 1;
    }
    lab
}

/// The median of a frame, in microseconds, after `msg` each time.
fn median(lab: &mut Lab, msg: impl Fn(usize) -> Msg) -> f64 {
    let mut times: Vec<f64> = (0..ROUNDS)
        .map(|round| {
            let start = Instant::now();
            lab.dispatch(msg(round));
            black_box(Page::of(lab, false));
            start.elapsed().as_secs_f64() * 1e6
        })
        .collect();
    times.sort_by(f64::total_cmp);
    times[ROUNDS / 2]
}

/// The median and the slowest view model of the algorithm among the run's last events, in microseconds.
fn algorithm(lab: &mut Lab) -> (f64, f64) {
    lab.dispatch(PlayerMsg::ToEnd);
    let last = lab.player().timeline().record();
    let stride = (last / ROUNDS as u64).min(41);

    let mut times = Vec::new();
    for round in 0..ROUNDS as u64 {
        lab.dispatch(PlayerMsg::SeekRecord(last - round * stride));
        let start = Instant::now();
        black_box(AlgorithmView::of_picture(lab.player()));
        times.push(start.elapsed().as_secs_f64() * 1e6);
    }
    times.sort_by(f64::total_cmp);
    (times[ROUNDS / 2], times[ROUNDS - 1])
}

fn main() {
    let turn = |round: usize| if round.is_multiple_of(2) { 1.0 } else { -1.0 };
    println!(
        "records    playing   rewound      pans     zooms     whole algorithm   slowest   (µs a frame, median)"
    );
    for records in [1_000, 30_000, 1_000_000] {
        let mut lab = played(records);
        lab.dispatch(PlayerMsg::SetSpeed(20));
        let playing = median(&mut lab, |_| Msg::Player(PlayerMsg::Tick(16.0)));
        assert!(lab.player().is_moving(), "the run plays on from its end");

        lab.dispatch(PlayerMsg::Seek(Time::ms(500)));
        let rewound = median(&mut lab, |_| Msg::Player(PlayerMsg::DismissNotice));
        let pans = median(&mut lab, |round| Msg::Player(PlayerMsg::Pan(0.1 * turn(round))));
        let zooms =
            median(&mut lab, |round| Msg::Player(PlayerMsg::Zoom(1.5_f64.powf(turn(round)))));
        lab.dispatch(PlayerMsg::Fit);
        let whole = median(&mut lab, |_| Msg::Player(PlayerMsg::DismissNotice));
        let (listing, slowest) = algorithm(&mut lab);
        println!(
            "{records:>9} {playing:>9.0} {rewound:>9.0} {pans:>9.0} {zooms:>9.0} {whole:>9.0} {listing:>9.0} {slowest:>9.0}"
        );
    }
}
