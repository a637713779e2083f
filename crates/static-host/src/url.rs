//! The address of a published folder.

/// The URL of a published folder, with one final slash.
///
/// # Errors
/// The text is no such URL.
pub fn folder_url(text: &str) -> Result<String, String> {
    let url = text.trim();
    let rest = url.strip_prefix("https://").or(url.strip_prefix("http://")).unwrap_or_default();
    let has_host = !rest.is_empty() && !rest.starts_with('/');
    let is_folder =
        !rest.contains(|character: char| character.is_whitespace() || "?#\"<>".contains(character));
    if !has_host || !is_folder {
        return Err(format!(
            "expected the address of the published folder, such as https://example.org/raft/, found {url:?}"
        ));
    }
    Ok(format!("{}/", url.trim_end_matches("/index.html").trim_end_matches('/')))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_usual_form_names_the_same_folder() {
        for url in
            ["https://a.example/r", " https://a.example/r/", "https://a.example/r/index.html"]
        {
            assert_eq!(folder_url(url).as_deref(), Ok("https://a.example/r/"));
        }
        for url in [
            "",
            "/raft/",
            "a.example",
            "https://",
            "https://a b",
            "https://a.example/#lab",
            "https://a\"b",
        ] {
            assert!(folder_url(url).is_err_and(|why| why.contains("such as https://")), "{url}");
        }
    }
}
