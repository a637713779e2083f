//! The plot of many runs. The pointer or the arrow keys select a point, and a click or Enter opens its run.

use crate::dispatch::Dispatch;
use crate::panel::button::button;
use crate::panel::{is_activation_key, shape};
use crate::ports::{self, SizeObserver};
use scenario::text;
use view::msg::Msg;
use view::tools::{StudyView, TrialsMsg};
use view_player::drawing::{PlotDrawing, PlotPoint};
use view_player::geometry::{Point, Round, Size};
use view_player::words::Language;
use web_sys::Element;
use yew::prelude::*;

const HEIGHT: f64 = 220.0;
/// The room for the text beside a point.
const CALLOUT: Size = Size { width: 250.0, height: 76.0 };

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) study: StudyView,
    pub(super) language: Language,
    pub(super) dispatch: Dispatch<Msg>,
}

pub(super) enum PlotMsg {
    Resized(f64),
    Point(MouseEvent),
    Click(MouseEvent),
    Key(KeyboardEvent),
    Focus,
    Leave,
}

pub(super) struct Plot {
    element: NodeRef,
    observer: Option<SizeObserver>,
    size: Size,
    selected: Option<PlotPoint>,
}

impl Component for Plot {
    type Message = PlotMsg;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        let size = Size { width: 400.0, height: HEIGHT };
        Self { element: NodeRef::default(), observer: None, size, selected: None }
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        self.selected = self.selected.and_then(|it| it.within(&ctx.props().study.report.plot));
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: PlotMsg) -> bool {
        let Props { study, dispatch, .. } = ctx.props();
        let before = (self.size, self.selected);
        match msg {
            PlotMsg::Resized(width) => self.size.width = width,
            PlotMsg::Point(event) => self.selected = self.point_at(&event, study),
            PlotMsg::Click(event) => {
                self.selected = self.point_at(&event, study);
                if let Some(point) = self.selected {
                    dispatch.emit(Msg::Trials(study.open(point)));
                }
            }
            PlotMsg::Key(event) => {
                let Some(point) = self.current(study) else { return false };
                if is_activation_key(&event) {
                    dispatch.emit(Msg::Trials(study.open(point)));
                } else {
                    self.selected = point.after_key(&event.key(), &study.report.plot);
                }
            }
            PlotMsg::Focus => self.selected = self.current(study),
            PlotMsg::Leave => self.selected = None,
        }
        before != (self.size, self.selected)
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        if let Some(element) = self.element.cast::<Element>()
            && is_first
        {
            let link = ctx.link().clone();
            let resized =
                move |_: &Element, size: Size| link.send_message(PlotMsg::Resized(size.width));
            self.observer = Some(SizeObserver::new(&[element], resized));
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { study, language, dispatch } = ctx.props();
        let plot = &study.report.plot;
        let drawing = PlotDrawing::new(plot, self.size);
        let view_box = format!("0 0 {} {HEIGHT}", self.size.width.px());
        let selected = self.selected.filter(|point| Some(*point) != study.open_point);
        let rings =
            study.open_point.iter().chain(&selected).map(|it| shape::draw(&drawing.ring(*it)));

        let current = self.current(study);
        let count = current.map_or(0, |point| plot.curves[point.curve].values.points.len());
        let spoken = current.map(|point| {
            format!("{}, {}", study.describe(point, *language), plot.curves[point.curve].name)
        });

        html! {
            <div class="trials-plot" ref={&self.element}>
                <svg
                    viewBox={view_box.clone()}
                    role="slider"
                    tabindex="0"
                    aria-label={text!(language, "trials-plot-keys")}
                    aria-valuemin="0"
                    aria-valuemax={count.to_string()}
                    aria-valuenow={current.map_or(0, |point| point.rank + 1).to_string()}
                    aria-valuetext={spoken}
                    onmousemove={ctx.link().callback(PlotMsg::Point)}
                    onclick={ctx.link().callback(PlotMsg::Click)}
                    onmouseleave={ctx.link().callback(|_| PlotMsg::Leave)}
                    onfocus={ctx.link().callback(|_| PlotMsg::Focus)}
                    onblur={ctx.link().callback(|_| PlotMsg::Leave)}
                    onkeydown={on_key(ctx)}
                >
                    { shape::draw(&drawing.shape()) }
                    <g>{ for rings }</g>
                </svg>
                <svg class="callouts" viewBox={view_box} role="presentation">
                    if let Some(point) = study.open_point {
                        { self.callout(drawing.place(point), html! {
                            <>
                                <span>{ text!(language, "trials-now-open", point = study.describe(point, *language)) }</span>
                                { trial_buttons(*language, dispatch) }
                            </>
                        }) }
                    }
                    if let Some(point) = selected {
                        { self.callout(drawing.place(point), study.describe(point, *language).into()) }
                    }
                </svg>
            </div>
        }
    }
}

impl Plot {
    /// The point from which the keys move.
    fn current(&self, study: &StudyView) -> Option<PlotPoint> {
        self.selected.or(study.open_point).or_else(|| PlotPoint::first(&study.report.plot))
    }

    fn point_at(&self, event: &MouseEvent, study: &StudyView) -> Option<PlotPoint> {
        let area = self.element.cast::<Element>()?.get_bounding_client_rect();
        let x = (f64::from(event.client_x()) - area.left()) / ports::unit();
        let y = (f64::from(event.client_y()) - area.top()) / ports::unit();
        PlotDrawing::new(&study.report.plot, self.size).nearest(Point::new(x, y))
    }

    /// A box below and to the right of a point, where its curve is not. The page's policy forbids inline styles, so
    /// SVG places it.
    fn callout(&self, point: Point, content: Html) -> Html {
        let is_at_edge = point.x + CALLOUT.width > self.size.width;
        let x = if is_at_edge { self.size.width - CALLOUT.width } else { point.x };
        let is_low = point.y + CALLOUT.height > HEIGHT;
        let y = if is_low { point.y - CALLOUT.height } else { point.y };

        html! {
            <foreignObject
                x={x.px().to_string()}
                y={y.px().to_string()}
                width={CALLOUT.width.px().to_string()}
                height={CALLOUT.height.px().to_string()}
            >
                <div
                    xmlns="http://www.w3.org/1999/xhtml"
                    class={classes!(is_at_edge.then_some("is-at-edge"), is_low.then_some("is-low"))}
                >
                    <p>{ content }</p>
                </div>
            </foreignObject>
        }
    }
}

/// The ways on from an open trial. Only a phone needs the first, because there the tool covers the run.
pub(super) fn trial_buttons(language: Language, dispatch: &Dispatch<Msg>) -> Html {
    html! {
        <span class="trial-buttons">
            { button("link", text!(language, "trials-show"), Msg::CloseDrawer, dispatch) }
            { button("link", text!(language, "trials-return"), Msg::Trials(TrialsMsg::Return), dispatch) }
        </span>
    }
}

/// The key handler. It must claim its keys at once, because the lab has other meanings for them.
fn on_key(ctx: &Context<Plot>) -> Callback<KeyboardEvent> {
    let report = ctx.props().study.report.clone();
    ctx.link().batch_callback(move |event: KeyboardEvent| {
        let moves = PlotPoint::first(&report.plot)?.after_key(&event.key(), &report.plot).is_some();
        if event.alt_key() || event.meta_key() || !(moves || is_activation_key(&event)) {
            return None;
        }
        event.prevent_default();
        Some(PlotMsg::Key(event))
    })
}
