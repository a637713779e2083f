use super::*;
use std::path::PathBuf;

const LESSON: &str = "raft-scenario 1\ntitle <b>Mine</b> & *yours*\nservers 3\nseed 7\n\
    at 400ms put x 1\nat 600ms crash leader\nnote <script>a</script> {{end}} *b*\n\
    ask Is x kept?\nright yes\nwrong no\nat 1.2s\nnote Yes. The winner has it.\n\
    expect finally leader has x = 1\n";
const TEXT: &str = "# A title\n\nThe *answer*.\n\n{{step 1: A `caption`.}}\n\n{{anchor 2}}\n\n";
const FAILING: &str = "raft-scenario 1\nexpect finally S1 has x = 1\n";

struct Folder(PathBuf, #[expect(dead_code, reason = "it removes the folder")] tempfile::TempDir);

impl Folder {
    fn with(contents: &[(&str, &[u8])]) -> Self {
        let temporary = tempfile::tempdir().unwrap();
        let path = temporary.path().to_owned();
        for (name, bytes) in contents {
            files::write(&path, name, bytes).unwrap();
        }
        Self(path, temporary)
    }
}

fn written(text: impl AsRef<[u8]>) -> Outcome<String> {
    let folder = Folder::with(&[
        ("week/a.raft", LESSON.as_bytes()),
        ("week/a.md", text.as_ref()),
        ("week/failing.raft", FAILING.as_bytes()),
    ]);
    page(&folder.0.join("week/a.raft"), Some(&folder.0.join("week/a.md")), None).map(|it| it.html)
}

fn from_notes(lesson: &str) -> Outcome<String> {
    page(&Folder::with(&[("a.raft", lesson.as_bytes())]).0.join("a.raft"), None, None)
        .map(|it| it.html)
}

#[test]
fn an_article_places_its_steps_folds_and_runs() {
    let rest = "{{fold: More}}\n\n```raft src=a.raft\n```\n\n{{caption: A Vec<Entry>.}}\n\n{{end}}\n\n\
        [a](#step-2) [b](a.raft) [c](playground:own/3) `{{code}}`\n\n{{question 1}}";
    let page = written(TEXT.to_owned() + rest).unwrap();
    for expected in [
        "<h1>A title</h1>",
        "name=\"description\" content=\"The answer.\"",
        "<figcaption>A <code>caption</code>.</figcaption>",
        "id=\"step-2\"",
        "<summary>More</summary><figure class=\"run\"><raft-playground",
        "A Vec&lt;Entry&gt;.</figcaption></figure></details>",
        "href=\"raft/#own/3\"",
        "Is x kept?",
    ] {
        assert!(page.contains(expected), "{expected}");
    }
}

#[test]
fn a_mistake_is_reported_with_its_line() {
    let inline = format!("```raft\n{FAILING}```");
    for (rest, expected) in [
        ("{{step 3}}", "a.md:9: expected 2 steps"),
        ("{{step old-entry 7}}", "a.md:9: expected a step from 1 to 6"),
        ("{{step old 1}}", "a.md:9: expected a built-in lesson"),
        ("{{stop 1}}", "a.md:9: expected {{step 1: CAPTION}}"),
        ("{{question 2}}", "a.md:9: expected a step with an ask line"),
        ("{{fold: A}}", "a.md:9: expected an {{end}}"),
        ("{{end}}", "a.md:9: expected {{fold"),
        ("{{caption: A}}", "a.md:9: expected a raft code block"),
        ("Text\n{{end}}", "a.md:10: expected {{…}} as a whole paragraph"),
        ("Text\n[a](#nowhere)", "a.md:10: expected a link to #step-1"),
        ("[a](other.md)", "a.md:9: expected a URL"),
        ("[a](javascript:a)", "a.md:9: expected a URL"),
        ("[a](playground:lesson/old-entry;step.9)", "a.md:9: playground:"),
        ("[a](absent.raft)", "a.md:9: "),
        ("![a](absent.png)", "a.md:9: "),
        ("[a](failing.raft)", "failing.raft:2: expected"),
        ("```raft src=failing.raft\n```", "failing.raft:2: expected"),
        ("> ```raft src=a.raft\n> ```", "a.md:9: expected a raft block outside"),
        ("<!-- a\nb\n-->\n{{end}}", "a.md:12: expected {{fold"),
        ("Text <!-- the answer", "a.md:9: expected -->"),
        ("a | b\n-|-\n`partition S1 | S2` | cuts", "a.md:11: expected as many cells"),
        ("[a](absent.pdf)", "a.md:9: "),
        ("[a](x/../../a.pdf)", "a.md:9: expected a URL"),
        (&inline, "a.md:11: expected"),
    ] {
        let error = written(TEXT.to_owned() + rest).err();
        assert!(error.as_ref().is_some_and(|it| it.contains(expected)), "{rest}: {error:?}");
    }

    assert!(written("").unwrap_err().contains("a.md:1: expected {{step 1}}"));
    assert!(
        written("---\na: b\n---\n{{step 2}}").unwrap_err().contains("a.md:4: expected {{step 1}}")
    );
    assert!(from_notes(FAILING).unwrap_err().contains("a.raft:2: expected"));
    assert!(from_notes("raft-scenario 1").unwrap_err().contains("with a note"));
}

#[test]
fn encodings_spacing_and_front_matter_change_nothing() {
    let clean = written(TEXT).unwrap();
    let windows = format!("\u{feff}---\nauthor: A\n---\n{TEXT}").replace('\n', "\r\n");
    let variants: [Vec<u8>; 5] = [
        TEXT.replace("# A title", "---\ntitle: >-\n  A\n  title\n---").into(),
        windows.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        windows.into(),
        TEXT.replace("# A title", "+++\ntitle = \"A title\"\n+++").into(),
        TEXT.replace("{{step 1: ", "{{ Step  1：").into(),
    ];
    for (position, variant) in variants.iter().enumerate() {
        assert!(written(variant).unwrap() == clean, "{position}");
    }
}

#[test]
fn titles_and_notes_stay_text_and_an_answer_is_folded() {
    let page = from_notes(LESSON).unwrap();
    assert!(page.contains("<h1>&lt;b&gt;Mine&lt;/b&gt; &amp; *yours*</h1>"));
    assert!(page.contains("&lt;script&gt;a&lt;/script&gt; {{end}} *b*"));
    assert!(page.contains("</summary><div class=\"step\" id=\"step-2\">"));
}

#[test]
fn one_language_is_enough_and_a_large_cluster_gets_the_ring() {
    let page = from_notes("raft-scenario 1\nservers 12\nat 1s\nnote ko 리더가 있다.").unwrap();
    assert!(page.contains("<html lang=\"ko\"") && page.contains("<h1>a</h1>"));
    assert!(page.contains("리더가 있다.") && page.contains("S12"));
    assert!(
        from_notes("raft-scenario 1\nnote 集群还没有领导者。")
            .unwrap()
            .contains("<html lang=\"zh\"")
    );
}

#[test]
fn an_article_replaces_an_earlier_one_but_no_other_page() {
    let folder = Folder::with(&[
        ("a.raft", LESSON.as_bytes()),
        ("player/index.htm", b"<html data-run=\"\">"),
        ("site/index.html", b"My home page"),
    ]);
    let into = |output: &str| {
        let [lesson, player, output] = ["a.raft", "player", output].map(|it| folder.0.join(it));
        publish(Publication {
            lesson: &lesson,
            text: None,
            language: None,
            player: &player,
            output: &output,
        })
    };
    assert_eq!([into("new"), into("new")], [Ok(vec![]), Ok(vec![])]);
    assert!(folder.0.join("new/raft/index.html").is_file());
    assert!(into("site").unwrap_err().contains("another page"));
    assert_eq!(fs::read(folder.0.join("site/index.html")).unwrap(), b"My home page");
}

#[test]
fn every_word_is_published_and_every_comment_is_hidden() {
    for (rest, expected) in [
        ("## From {S1,S2} to {S3, S4}", ">From {S1,S2} to {S3, S4}</h2>"),
        ("## Requests {#1, #2}", ">Requests {#1, #2}</h2>"),
        ("## The set {S1} {#old_set}", "id=\"old_set\">The set {S1}</h2>"),
        ("- Who leads?\n  <!-- SECRET -->", "Who leads?"),
        ("> Quoted\n> <!-- SECRET\n> SECRET --> too", "too"),
        ("<!-- SECRET --> It *waits*. <!-- SECRET -->", "<p>It <em>waits</em>.</p>"),
        ("Before <!-- SECRET\n\n{{step 9}} SECRET --> after", "Before after"),
        ("```raft\nraft-scenario 1\n# SECRET\nservers 3 # SECRET\n```", "servers%203"),
        ("<div>Kept <!-- SECRET --></div>", "Kept"),
        ("<!-- SECRET --> `<!-- code -->`", "<code>&lt;!-- code --&gt;</code>"),
        (
            "{{fold: 1. [Paper][p] <!-- SECRET -->}}\n\n{{end}}\n\n[p]: https://a.example",
            "1. <a href=\"https://a.example\">Paper</a></summary>",
        ),
        ("A[^1]\n\nB[^2]\n\n[^1]: Paper\n\n[^2]: Thesis", "id=\"footnote-2\">2</sup>\n<p>Thesis"),
        ("See https://a.example/a_b.", "<a href=\"https://a.example/a_b\">"),
    ] {
        let page = written(TEXT.to_owned() + rest).unwrap();
        assert!(page.contains(expected) && !page.contains("SECRET"), "{rest}");
    }
}

#[test]
fn linked_files_are_copied_and_a_doubtful_block_gets_a_warning() {
    let text = TEXT.to_owned()
        + "![a](%EA%B7%B8%EB%A6%BC.png) [b](week/slides.pdf#page=2)\n\n```raft\nraft-scenario 1\nat 1s put x=1 y=2\n```";
    let folder = Folder::with(&[
        ("a.raft", LESSON.as_bytes()),
        ("a.md", text.as_bytes()),
        ("그림.png", b"picture"),
        ("week/slides.pdf", b"slides"),
        ("player/index.htm", b"<html data-run=\"\">"),
    ]);
    let [lesson, text, player, output] =
        ["a.raft", "a.md", "player", "site"].map(|it| folder.0.join(it));
    let publication = Publication {
        lesson: &lesson,
        text: Some(&text),
        language: None,
        player: &player,
        output: &output,
    };

    let warnings = publish(publication).unwrap().concat();
    assert!(warnings.contains("a.md:13:1: warning: "), "{warnings}");
    assert_eq!(fs::read(output.join("week/slides.pdf")).unwrap(), b"slides");
}

#[test]
fn an_author_chooses_the_span_of_a_step() {
    let with_span = |span: &str| written(TEXT.replace("step 1", &format!("step 1 {span}")));
    assert!(with_span("From 550ms to 1.1s").unwrap().contains("start=\"550ms\" end=\"1.1s\""));
    for (span, expected) in [
        ("from 700ms", "picture at 600ms"),
        ("to soon", "such as 400ms"),
        ("until 1s", "from 200ms to 1s"),
    ] {
        let error = with_span(span).unwrap_err();
        assert!(error.contains("a.md:5") && error.contains(expected), "{error}");
    }
}

#[test]
fn a_step_plays_from_before_the_fault_that_the_previous_figure_ends_with() {
    let page = written(TEXT.replace("anchor 2", "step 2")).unwrap();
    assert!(page.contains("start=\"580ms\" end=\"1.2s\""));
}

#[test]
fn only_the_step_with_the_buttons_is_a_task() {
    let page = from_notes(
        "raft-scenario 1\nat 300ms\nnote First.\nat 400ms\ngoal Stop S1.\nbutton Go\ndo crash S1\nwhen S1 is down\n",
    )
    .unwrap();
    assert_eq!(
        (page.matches("<raft-playground ").count(), page.matches(">Go</button>").count()),
        (2, 1)
    );
}
