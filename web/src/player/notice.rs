//! The notice, until it is dismissed.

use crate::dispatch::Dispatch;
use crate::panel::button::sign_button;
use scenario::text;
use view_player::PlayerMsg;
use view_player::words::Language;
use yew::prelude::*;

/// The bar above the page. Its region always exists, so that screen readers announce a change.
pub(crate) fn notice(
    key: String,
    notice: Option<&view_player::panel::NoticeView>,
    language: Language,
    dispatch: &Dispatch,
) -> Html {
    let is_error = notice.is_some_and(|notice| notice.is_error);
    let notice_class = classes!("notice", is_error.then_some("is-error"));
    html! {
        <div class="notices" role="alert" {key}>
            if let Some(notice) = notice {
                <div class={notice_class}>
                    <p key={notice.text.clone()}>{ &notice.text }</p>
                    { sign_button("plain icon", text!(language, "dismiss"), "×", PlayerMsg::DismissNotice, dispatch) }
                </div>
            }
        </div>
    }
}
