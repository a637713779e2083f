//! The conversation with mdBook: its input and our output.

use serde_json::{Value, json};

fn book(content: &str) -> Value {
    json!({ "sections": [
        { "Chapter": { "name": "One", "content": "# One\n", "path": "one.md", "source_path": "one.md", "sub_items": [
            { "Chapter": { "name": "Two", "content": content, "path": "two.md", "source_path": "deep/two.md", "sub_items": [] } },
        ] } },
        "Separator",
        { "PartTitle": "Part" },
    ], "__non_exhaustive": null })
}

fn context(renderer: &str, playground: &Value) -> Value {
    json!({ "root": "/book", "renderer": renderer, "mdbook_version": "0.4.52", "config": {
        "book": { "language": "en", "src": "text" },
        "preprocessor": { "raft": { "playground": playground } },
    } })
}

/// The second chapter after preprocessing.
fn preprocessed(content: &str, renderer: &str, playground: &Value) -> Result<String, Vec<String>> {
    let output = mdbook_raft::preprocess(
        &json!([context(renderer, playground), book(content)]).to_string(),
    )?;
    let book: Value = serde_json::from_str(&output).expect("a book");
    assert_eq!(book["sections"][1], "Separator");
    assert_eq!(book["sections"][0]["Chapter"]["content"], "# One\n");
    let chapter = &book["sections"][0]["Chapter"]["sub_items"][0]["Chapter"];
    Ok(chapter["content"].as_str().expect("a text").to_owned())
}

fn played(content: &str) -> Result<String, Vec<String>> {
    preprocessed(content, "html", &json!("https://a.example/raft"))
}

const FENCE: &str = "Before.\n```raft panels=cluster,logs start=900ms readonly\nraft-scenario 1\ntitle Mine & \"yours\"\nservers 3\nseed 7\nat 700ms put x 5%\n```\nAfter.\n";

#[test]
fn a_fence_becomes_an_element_with_its_picture_inside() {
    let text = played(FENCE).unwrap();
    let lines: Vec<&str> = text.lines().collect();
    assert_eq!(lines[0], "Before.");
    assert_eq!(lines[1], "");
    assert!(
        lines[2].starts_with("<raft-playground src=\"https://a.example/raft/#"),
        "{}",
        lines[2]
    );
    assert!(lines[2].ends_with(" panels=\"cluster,logs\" start=\"900ms\" readonly title=\"Mine &amp; &quot;yours&quot;\">"), "{}", lines[2]);
    assert!(lines[3].starts_with("<svg ") && lines[3].ends_with("</svg>"));
    assert!(lines[3].contains("x=5%"));
    assert_eq!(lines[4..8], ["</raft-playground>", "", "After.", ""]);
    assert_eq!(lines[8], "<script defer src=\"https://a.example/raft/embed.js\"></script>");
}

#[test]
fn its_link_shows_the_same_run_at_the_same_moment() {
    let text = played(FENCE).unwrap();
    let (_, rest) = text.split_once("raft/#").unwrap();
    let link = rest.split('"').next().unwrap();
    let decoded = scenario::link::decode(link).unwrap();
    assert_eq!(decoded.replay(), scenario::link::Replay::Same);
    assert_eq!(decoded.moment.time, sim::Time::ms(900));
    assert_eq!(decoded.script.settings.servers, 3);
}

#[test]
fn without_a_playground_or_a_browser_there_is_the_picture_alone() {
    for (renderer, playground) in [("html", Value::Null), ("epub", json!("https://a.example/"))] {
        let text = preprocessed(FENCE, renderer, &playground).unwrap();
        assert!(text.contains("<div class=\"raft-picture-of\">\n<svg "), "{text}");
        assert!(!text.contains("<raft-playground") && !text.contains("<script"), "{text}");
    }
}

#[test]
fn a_picture_may_play_from_the_start_to_the_end() {
    let text =
        played("```raft src=lesson/cut-off-leader start=860ms end=1.2s moving\n```\n").unwrap();
    assert!(text.contains("<animateMotion ") && text.contains(" moving"), "{text}");
    let why = played("```raft src=lesson/cut-off-leader start=1.1s moving\n```\n").unwrap_err();
    assert!(why[0].contains("expected an end after 1.1s, such as end=3s"), "{why:?}");
}

#[test]
fn a_lesson_an_empty_fence_and_one_in_a_list_are_runs_too() {
    let text = played("```raft src=lesson/clean-election theme=dark\n```\n\n- item\n\n  ```raft panels=client\n  ```\n").unwrap();
    assert!(
        text.contains("#lesson/clean-election\" theme=\"dark\" title=\"A clean election\">"),
        "{text}"
    );
    assert!(text.contains("is-dark"));
    // A panel without a picture is drawn as its cluster.
    assert!(
        text.contains(
            "\n  <raft-playground src=\"https://a.example/raft/#\" panels=\"client\">\n  <svg "
        ),
        "{text}"
    );
}

#[test]
fn what_is_no_fence_of_ours_stays_to_the_letter() {
    let text =
        "```rust\nfn raft() {}\n```\n\n````md\n```raft\n```\n````\n\r\n~~~raftish\n~~~ no newline";
    assert_eq!(played(text).unwrap(), text);
}

#[test]
fn every_error_is_reported_with_file_line_and_column() {
    let text = "\n```raft\nraft-scenario 1\nservers many\n```\n\n```raft panels=clutser\n```\n\n  ```raft wide\n  ```\n\n```raft src=lesson/none\n```\n\n```raft src=lesson/clean-election\nraft-scenario 1\n```\n";
    let errors = played(text).unwrap_err();
    assert_eq!(errors.len(), 5, "{errors:#?}");
    assert!(
        errors[0].starts_with("text/deep/two.md:4:9: expected a number, found \"many\"")
            || errors[0].starts_with("text/deep/two.md:4:9: expected"),
        "{}",
        errors[0]
    );
    assert!(
        errors[1].starts_with("text/deep/two.md:7:1: panels=\"clutser\": expected cluster,"),
        "{}",
        errors[1]
    );
    assert!(
        errors[2].starts_with("text/deep/two.md:10:3: expected one of src, height, title, panels,"),
        "{}",
        errors[2]
    );
    assert!(errors[3].starts_with("text/deep/two.md:13:1: There is no lesson"), "{}", errors[3]);
    assert_eq!(errors[4], "text/deep/two.md:16:1: expected src or a scenario, found both");
}

#[test]
fn what_mdbook_would_never_send_is_an_error() {
    for input in ["", "{}", "[1]", "[1,2,3]", "[[[["] {
        assert!(mdbook_raft::preprocess(input).is_err(), "{input}");
    }
    let why = preprocessed(FENCE, "html", &json!(7)).unwrap_err();
    assert_eq!(why, ["book.toml: preprocessor.raft.playground: expected an address, found 7"]);
}

/// mdBook shows a chapter in its own page, as `index.html` and in `print.html`, at other depths.
#[test]
fn a_playground_beside_the_book_is_found_from_every_page() {
    for (playground, script) in [
        ("./play", "src: `${path_to_root}play/embed.js`"),
        ("../play/", "src: `${path_to_root}../play/embed.js`"),
    ] {
        let text = preprocessed(FENCE, "html", &json!(playground)).unwrap();
        assert!(text.contains("<raft-playground src=\"#") && text.contains(script), "{text}");
    }
}

#[test]
fn a_mistake_below_an_include_is_reported_with_the_line_that_was_written() {
    let temporary = tempfile::tempdir().unwrap();
    let root = temporary.path().to_owned();
    std::fs::create_dir_all(root.join("text/deep")).unwrap();
    let fence = "```raft\nraft-scenario 1\nat noon heal\n```\n";
    let written = format!("{{{{#include long.md}}}}\n{{{{#include run.md}}}}\n{fence}");
    std::fs::write(root.join("text/deep/two.md"), written).unwrap();
    let included = fence.replace("noon", "dawn");
    let expanded = format!("{}{included}{fence}", "A line.\n".repeat(30));
    let mut context = context("html", &Value::Null);
    context["root"] = json!(root);
    let errors =
        mdbook_raft::preprocess(&json!([context, book(&expanded)]).to_string()).unwrap_err();
    std::fs::remove_dir_all(&root).unwrap();
    assert!(
        errors[0].starts_with(
            "text/deep/two.md: a fence that it includes, line 2, \"at dawn heal\": expected"
        ),
        "{errors:#?}"
    );
    assert!(errors[1].starts_with("text/deep/two.md:5:4: expected"), "{errors:#?}");
}

#[test]
fn a_file_and_an_options_line_show_the_same_as_an_inline_scenario() {
    let temporary = tempfile::tempdir().unwrap();
    let root = temporary.path().to_owned();
    std::fs::create_dir_all(root.join("text/deep")).unwrap();
    let scenario = "raft-scenario 1\nservers 3\nat 700ms put x 5\n";
    std::fs::write(root.join("text/run.raft"), scenario).unwrap();
    std::fs::write(root.join("text/deep/bad.raft"), "raft-scenario 1\nat noon heal\n").unwrap();
    let mut context = context("html", &json!("https://a.example/"));
    context["root"] = json!(root);
    let build = |info: &str, text: &str| {
        let fence = format!("```raft {info}\n{text}```\n");
        mdbook_raft::preprocess(&json!([context, book(&fence)]).to_string())
    };
    let inline = build("start=1s", scenario).unwrap();
    assert_eq!(build("", &format!("# embed: start=1s\n{scenario}")).unwrap(), inline);
    assert_eq!(build("start=1s", "# embed: src=../run.raft\n").unwrap(), inline);
    assert!(build("src=bad.raft", "").unwrap_err()[0].contains("text/deep/bad.raft:2:4: expected"));
    assert!(build("src=gone.raft", "").unwrap_err()[0].contains("cannot read text/deep/gone.raft"));
}
