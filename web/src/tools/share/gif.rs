//! The button that makes a GIF. It shows the progress, and cancels when it is clicked again.

use super::pictures::Pictures;
use crate::ports;
use crate::split::split;
use render_picture::{EncodingError, Frames, GIF_SCALE, GifWriter, Palette, Pixels};
use scenario::text;
use std::cell::Cell;
use std::rc::Rc;
use std::time::Duration;
use view_player::words::Language;
use wasm_bindgen_futures::spawn_local;
use yew::platform::time::sleep;
use yew::prelude::*;

/// The percentage of the work that is done when all frames are drawn, and none is encoded.
const DRAWN_PERCENT: usize = 20;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) pictures: Rc<Pictures>,
    /// The file name, without its extension.
    pub(super) name: AttrValue,
    pub(super) language: Language,
}

#[derive(Clone, Copy, PartialEq)]
enum Status {
    Idle,
    /// So many percent are done.
    Working(usize),
    Failed(&'static str),
}

/// The reason why there is no GIF.
enum Stop {
    Cancelled,
    Failed,
}

/// The making of one GIF.
struct Job {
    /// The number of the job that the button waits for, and that of this one.
    wanted: Rc<Cell<u32>>,
    number: u32,
    status: UseStateSetter<Status>,
}

impl Job {
    fn is_cancelled(&self) -> bool {
        self.wanted.get() != self.number
    }

    /// Shows the progress, and lets the page paint it and take a click on Cancel.
    async fn report(&self, percent: usize) -> Result<(), Stop> {
        sleep(Duration::ZERO).await;
        if self.is_cancelled() {
            return Err(Stop::Cancelled);
        }
        self.status.set(Status::Working(percent));
        Ok(())
    }

    async fn save(self, pictures: Rc<Pictures>, name: String, language: Language) {
        let result = match encoder().await {
            Ok(encoder) => {
                encode(encoder, &pictures, &self).await.map_err(|_| text!(language, "gif-failed"))
            }
            Err(_) => Err(text!(language, "download-failed")),
        };
        if self.is_cancelled() {
            return;
        }

        match result {
            Ok(gif) => {
                ports::save_bytes(&name, &gif, "image/gif");
                self.status.set(Status::Idle);
            }
            Err(why) => self.status.set(Status::Failed(why)),
        }
    }
}

/// The functions of `GifWriter`, which are a download of their own.
struct Encoder {
    new: fn(Palette, &[Pixels]) -> Result<GifWriter, EncodingError>,
    add: fn(&mut GifWriter, &Pixels, bool) -> Result<(), EncodingError>,
    finish: fn(GifWriter) -> Result<Vec<u8>, EncodingError>,
}

split!(
    gif,
    fn encoder() -> Encoder {
        Encoder { new: GifWriter::new, add: GifWriter::add, finish: GifWriter::finish }
    }
);

async fn encode(encoder: Encoder, pictures: &Pictures, job: &Job) -> Result<Vec<u8>, Stop> {
    let mut frames = pictures.frames().ok_or(Stop::Failed)?;
    let count = frames.count();
    for position in 0..count {
        job.report(DRAWN_PERCENT * position / count).await?;
        frames.draw_next();
    }

    let mut samples = Vec::new();
    for position in frames.samples() {
        samples.push(pixels(&frames, position).await?);
    }
    let mut gif = (encoder.new)(frames.palette(), &samples).map_err(|_| Stop::Failed)?;

    for position in 0..count {
        job.report(DRAWN_PERCENT + (100 - DRAWN_PERCENT) * position / count).await?;
        let pixels = pixels(&frames, position).await?;
        (encoder.add)(&mut gif, &pixels, position + 1 == count).map_err(|_| Stop::Failed)?;
    }
    (encoder.finish)(gif).map_err(|_| Stop::Failed)
}

async fn pixels(frames: &Frames, position: usize) -> Result<Pixels, Stop> {
    let image = ports::pixels(&frames.svg(position), GIF_SCALE, frames.palette().panel).await;
    let image = image.map_err(|_| Stop::Failed)?;
    Ok(Pixels { width: image.width() as u16, rgba: image.data().0 })
}

#[component]
pub(super) fn GifButton(Props { pictures, name, language }: &Props) -> Html {
    let language = *language;
    let status = use_state_eq(|| Status::Idle);
    let wanted = use_ref(|| Cell::new(0));
    let cancel = {
        let wanted = Rc::clone(&wanted);
        let status = status.setter();
        move || {
            wanted.update(|number| number + 1);
            status.set(Status::Idle);
        }
    };

    // A GIF of a figure that has been changed or closed is not wanted any more.
    let cleanup = cancel.clone();
    use_effect_with(Rc::clone(pictures), move |_| cleanup);

    let onclick = {
        let pictures = Rc::clone(pictures);
        let name = format!("{name}.gif");
        let status = status.clone();
        move |event: MouseEvent| match *status {
            // The second click of a double click is not meant for Cancel.
            Status::Working(_) if event.detail() > 1 => {}
            Status::Working(_) => cancel(),
            Status::Idle | Status::Failed(_) => {
                status.set(Status::Working(0));
                let job = Job {
                    wanted: Rc::clone(&wanted),
                    number: wanted.get(),
                    status: status.setter(),
                };
                spawn_local(job.save(Rc::clone(&pictures), name.clone(), language));
            }
        }
    };
    html! {
        <>
            <button class="save" {onclick}>
                if let Status::Working(percent) = *status {
                    { text!(language, "download-cancel") }
                    <progress max="100" value={percent.to_string()} />
                } else {
                    { text!(language, "gif-save") }
                }
            </button>
            if let Status::Failed(why) = *status { <span class="hint" role="alert">{ why }</span> }
        </>
    }
}
