//! A released name for Yew's `html!`. New code uses Yew's directly.

use proc_macro::{Delimiter, Group, TokenStream, TokenTree};

/// Forwards to `yew::html!`.
#[proc_macro]
pub fn html(input: TokenStream) -> TokenStream {
    let mut call: TokenStream = "::yew::html!".parse().unwrap_or_default();
    call.extend([TokenTree::Group(Group::new(Delimiter::Brace, input))]);
    call
}
