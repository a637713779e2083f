//! Rendering the pages of a built site.

use render_embed::render_page;

const SCENARIO: &str =
    "raft-scenario 1\ntitle A &lt;b&gt; &amp; 한\nservers 3\nat 700ms cut S2&lt;-&gt;all\n";
const FILE: &str = "raft-scenario 1\ntitle From a file\nservers 7\n";

fn render_with(html: &[u8], playground: Option<&str>, file: &[u8]) -> Result<Vec<u8>, Vec<String>> {
    let read = |path: &str| (path == "a/my run.raft").then(|| file.to_vec());
    let once = render_page(html, ("site", "a/b/index.html"), playground, &read)?.html;
    let twice = render_page(&once, ("site", "a/b/index.html"), playground, &read)?.html;
    assert!(once == twice, "{}", String::from_utf8_lossy(&twice));
    Ok(once)
}

fn render(html: &str, playground: Option<&str>) -> String {
    let bytes = render_with(html.as_bytes(), playground, FILE.as_bytes());
    String::from_utf8(bytes.expect("no errors")).expect("UTF-8")
}

fn errors(html: &str) -> String {
    render_with(html.as_bytes(), None, b"raft-scenario 1\nseed x").expect_err("errors").join("\n")
}

fn block(options: &str) -> String {
    format!("<pre class=raft># embed: {options}\n{SCENARIO}</pre>")
}

#[test]
fn the_markup_of_each_generator_gives_the_same_figure() {
    let expected = render(&format!("<pre class=raft>{SCENARIO}</pre>"), None);
    assert!(expected.starts_with("<raft-playground src=\"scenario/raft-scenario%201%0A"));
    assert!(
        expected.contains("load=\"click\" title=\"A &lt;b&gt; &amp; &#54620;\"><svg "),
        "{expected}"
    );
    assert!(
        !expected.contains("<b>") && !expected.contains("<script") && !expected.contains("<a ")
    );
    for (start, end) in [
        ("<pre class=\"raft\"><code>", "</code></pre>"),
        ("<pre tabindex=0><code class=\"language-raft\" data-lang=\"raft\">", "</code></pre>"),
        ("<PRE class='code-wrapper'><CODE CLASS='hljs raft'>\n", "</CODE></PRE>"),
        (
            "<div class=\"highlight-raft notranslate\"><div class=highlight><pre><span></span>",
            "</pre></div>\n</div>",
        ),
        (
            "<div class=\"language-raft highlighter-rouge\"><button>Copy</button><div><pre><code>",
            "</code></pre></div></div>",
        ),
    ] {
        let found = render(&format!("{start}{SCENARIO}{end}"), None);
        assert_eq!(found.replace("scenario/%0A", "scenario/"), expected, "{start}");
    }
}

#[test]
fn everything_else_stays_byte_for_byte() {
    let hidden = block("start=x");
    let others = format!(
        "\u{feff}<!DOCTYPE html>\r\n<P CLASS=a>&nbsp&x <svg><title/></svg><!-- {hidden} --><script>'{hidden}'</script>\
         <textarea>{hidden}</textarea><pre class=raft-scenario>x</pre><code class=raft>x</code><div class=raft>x</div>"
    );
    let others = [others.as_bytes(), b"\xe9\0\r"].concat();
    assert_eq!(render_with(&others, Some("raft"), b""), Ok(others.clone()));
    let page = [&others, block("").as_bytes(), &others].concat();
    let expected = [&others, render(&block(""), None).as_bytes(), &others].concat();
    assert!(render_with(&page, None, b"") == Ok(expected));
}

#[test]
fn a_page_gets_the_script_once_and_the_picture_links_to_the_player() {
    let page = |head: &str| format!("<head>{head}</head>{}{}", block(""), block("autoplay"));
    let disqus = "<script src=//a.disqus.com/embed.js></script>";
    for (playground, url) in
        [("raft", "./../../raft/"), ("/x/", "/x/"), ("https://a.example", "https://a.example/")]
    {
        let html = render(&page(disqus), Some(playground));
        let script = format!("{disqus}<script defer src=\"{url}embed.js\"></script></head>");
        assert!(html.contains(&script), "{html}");
        assert_eq!(html.matches(&format!("<a href=\"{url}#")).count(), 2);
        assert_eq!(html.matches("load=\"click\"").count(), 1);
    }
    let html = render(&page("<script src='../p/embed.js?v=1' data-load=visible></script>"), None);
    assert!(html.contains("<a href=\"../p/#") && !html.contains("load=\"click\""));
}

#[test]
fn the_link_opens_the_moment_of_the_picture() {
    let html = render(&block("start=900ms"), Some("/p/"));
    let link = html.split("<a href=\"/p/#").nth(1).and_then(|it| it.split('"').next());
    let decoded = scenario::link::decode(link.expect("a link")).expect("a run");
    assert_eq!((decoded.moment.time.0, decoded.script.settings.servers), (900_000, 3));
    assert!(html.contains("0:00.900") && html.contains("S3"));
}

#[test]
fn an_element_keeps_its_tag_its_text_and_its_own_picture() {
    let own = "<raft-playground src=servers=3><img src=a.png></raft-playground>";
    assert_eq!(render(own, None), own);
    for (start, title) in [
        ("<raft-playground  SRC='lesson/cut-off-leader' id=a>Needs JavaScript", "A cut-off leader"),
        ("<raft-playground src='../my%20run.raft?v=2'>", "From a file"),
        ("<raft-playground src='/base/a/my run.raft'>", "From a file"),
        (
            "<raft-playground><script type=text/plain>raft-scenario 1\ntitle &amp;</script>",
            "&amp;amp;",
        ),
        ("<raft-playground>\nraft-scenario 1\ntitle Text\n", "Text"),
    ] {
        let html = render(&format!("{start}</raft-playground>"), None);
        assert!(html.starts_with(&format!("{start}<svg ")), "{html}");
        assert!(html.contains(&format!("<title>{title}")), "{html}");
    }
}

#[test]
fn the_picture_of_a_file_follows_the_file_and_the_language_follows_the_page() {
    let html = render("<html lang=ko-KR><pre class=raft># embed: src=../my%20run.raft</pre>", None);
    assert!(html.contains("lang=\"ko\"") && html.contains("S7"));
    let utf16 = "\u{feff}raft-scenario 1\r\nservers 2".encode_utf16().flat_map(u16::to_le_bytes);
    let edited = render_with(html.as_bytes(), None, &utf16.collect::<Vec<_>>()).expect("a page");
    let edited = String::from_utf8_lossy(&edited);
    assert!(edited.contains("S2") && !edited.contains("S7") && !edited.contains("From a file"));
}

#[test]
fn the_picture_has_the_note_and_the_violation_that_the_player_shows() {
    let noted =
        |options| render(&block(options).replace("</pre>", "note Look here.\n</pre>"), None);
    let is_drawn = |html: String| html.contains(">Look here.</text>");
    assert_eq!([noted("panels=cluster,lesson"), noted("")].map(is_drawn), [true, false]);
    let rule = scenario::corpus::run_without(raft::Rule::KeepsVote).expect("a scenario");
    let html = render(
        &format!("<pre class=raft start=180184us>{}</pre>", rule.replace('<', "&lt;")),
        None,
    );
    assert!(html.contains("&#10007; "), "{html}");
}

#[test]
fn each_error_has_its_file_and_line() {
    for (html, expected) in [
        (
            "\n\n<pre class=raft><code>raft-scenario 1\nservers 3\nat 1s crash S9</code></pre>",
            "site/a/b/index.html:5:",
        ),
        ("\n<pre class=raft>\nservers 3</pre>", "index.html:3:1: expected \"raft-scenario 1\""),
        ("\n<pre class=raft># embed: pannels=logs</pre>", "index.html:2:1: expected one of src,"),
        ("<raft-playground load=soon></raft-playground>", "load=\"soon\": expected click, visible"),
        ("<raft-playground src=lesson/none><img></raft-playground>", "There is no lesson"),
        ("<raft-playground>servers 3</raft-playground>", "expected \"raft-scenario 1\""),
        ("<raft-playground src=gone.raft></raft-playground>", "cannot read site/a/b/gone.raft"),
        ("<raft-playground src=../../../x.raft></raft-playground>", "cannot read ../../../x.raft"),
        (
            "<raft-playground src='../my run.raft'></raft-playground>",
            "site/a/my run.raft:2:6: expected",
        ),
        ("<raft-playground height=-3></raft-playground>", "expected pixels"),
        ("<pre class=raft># embed: panels=cluster, logs</pre>", "remove the space"),
        ("<pre class=raft># embed: moving start=2s end=2s</pre>", "such as end=4s"),
        (
            "<pre class=raft># embed: start=5s end=1s</pre>",
            "expected a time that is not before start=\"5s\"",
        ),
        (
            "<pre class=raft># embed: from=5s end=1s</pre>",
            "expected a time that is not before from=\"5s\"",
        ),
        ("<raft-playground />", "expected an end tag"),
    ] {
        let found = errors(html);
        assert!(found.contains(expected), "{html}: {found}");
    }
}

#[test]
fn a_moving_picture_plays_its_range_with_or_without_autoplay() {
    for flags in ["moving", "moving autoplay"] {
        let page =
            render(&format!("<pre class=raft># embed: from=100ms end=200ms {flags}</pre>"), None);
        assert!(page.contains("0:00.100&#8211;0:00.200"), "{flags}");
    }
}

#[test]
fn a_block_keeps_its_id_and_loses_its_line_numbers() {
    let numbered = (1..).zip(SCENARIO.lines());
    let numbered: String =
        numbered.map(|(n, line)| format!("<span class=linenos>{n}</span>{line}\n")).collect();
    let html =
        render(&format!("<div class=highlight-raft id=one><pre>{numbered}</pre></div>"), None);
    assert!(html.contains(" id=\"one\""));
    assert_eq!(
        html.replace(" id=\"one\"", ""),
        render(&format!("<pre class=raft>{SCENARIO}</pre>"), None)
    );
}

#[test]
fn a_page_in_another_encoding_gives_the_same_figure_or_an_error() {
    let page = |head: &str, title: &[u8]| {
        let html =
            [head.as_bytes(), b"<pre class=raft>raft-scenario 1\ntitle ", title, b" &#233;</pre>"];
        render_with(&html.concat(), None, b"").map(|it| it[head.len()..].to_vec())
    };
    let korean = "<meta http-equiv=content-type content='text/html; charset=EUC-KR'>";
    assert!(page("<meta charset=iso-8859-1>", b"D\xe9j\xe0") == page("", "Déjà".as_bytes()));
    assert!(page(korean, b"\xc7\xd1") == page("", "한".as_bytes()));
    assert!(page("", b"D\xe9j\xe0").is_err_and(|it| it[0].contains("<meta charset>")));
}

#[test]
fn a_block_with_one_element_per_line_is_a_figure() {
    let line =
        |it: &str| format!("<div class=ec-line><div class=code><span>{it}</span></div></div>");
    let lines: String = SCENARIO.lines().map(line).collect();
    let found = render(&format!("<pre data-language=\"raft\"><code>{lines}</code></pre>"), None);
    assert_eq!(found, render(&format!("<pre class=raft>{SCENARIO}</pre>"), None));
}

#[test]
fn a_scenario_that_is_no_figure_is_named_unless_it_is_marked_as_source() {
    for (html, is_named) in [
        (format!("<div class=highlight><pre><code>{SCENARIO}</code></pre></div>"), true),
        ("<pre class=language-text># embed: src=a.raft</pre>".to_owned(), true),
        (format!("<code class=raft-scenario>a</code><pre># Mine\n{SCENARIO}</pre>"), true),
        (format!("<pre><code class=language-raft-scenario>{SCENARIO}</code></pre>"), false),
        (format!("<div class=highlight-raft-scenario><pre>{SCENARIO}</pre></div>"), false),
        (format!("<pre># source\n{SCENARIO}</pre>"), false),
        (format!("<pre>```raft\n{SCENARIO}```</pre>"), false),
    ] {
        let html = format!("<p>\n{html}");
        let rendered = render_page(html.as_bytes(), ("site", "a.html"), None, &|_| None).unwrap();
        let places: Vec<_> = rendered.warnings.iter().map(|it| &it[..14]).collect();
        assert_eq!(places, if is_named { vec!["site/a.html:2:"] } else { vec![] }, "{html}");
    }
}

#[test]
fn a_picture_has_the_language_of_the_nearest_element_that_names_one() {
    let figure = block("");
    let html = format!(
        "<html lang=zh_CN>{figure}<div lang=KO><div></div>{figure}</div><img lang=ko>{figure}"
    );
    let page = render(&html, None);
    let languages: Vec<&str> =
        page.split("role=\"img\" lang=\"").skip(1).map(|it| &it[..2]).collect();
    assert_eq!(languages, ["zh", "ko", "zh"]);
}

#[test]
fn without_a_moment_a_picture_shows_the_outcome_but_a_table_of_logs_stays() {
    let page = |text: &str| {
        render(&format!("<pre class=raft>raft-scenario 1\nservers 3\n{text}</pre>"), None)
    };
    let story = page("at 700ms crash follower\nend 2s");
    assert!(story.contains(" start=\"end\"") && story.contains("0:02.000"), "{story}");
    assert!(story.contains("S1 leads term 1, and 2 of 3 servers are up."), "{story}");
    for text in ["log S1 1 1 2", "at 0s\nnote Empty.", "# embed: autoplay", "# embed: start=0s"] {
        let page = page(text);
        assert!(!page.contains("start=\"end\"") && page.contains("0:00.000"), "{text}");
    }
}

#[test]
fn a_player_that_was_not_copied_is_named() {
    let warnings = |playground: &str| {
        let read = |path: &str| if path == "raft/embed.js" { Some(Vec::new()) } else { None };
        let page = render_page(block("").as_bytes(), ("site", "a/b.html"), Some(playground), &read);
        page.expect("no errors").warnings.join("\n")
    };
    assert!(warnings("player").starts_with("site/player/embed.js: warning: this file is missing"));
    for playground in ["raft", "./raft/", "/docs/player/", "https://a.example/"] {
        assert_eq!(warnings(playground), "", "{playground}");
    }
}

#[test]
fn a_slide_inside_an_svg_is_ordinary_html() {
    let block = format!("<pre is=marp-pre><code class=language-raft>{SCENARIO}</code></pre>");
    let slides = |html: &str| {
        format!("<svg><foreignObject><section>{html}</section></foreignObject></svg>").repeat(2)
    };
    assert_eq!(render(&slides(&block), None), slides(&render(&block, None)));
}

#[test]
fn another_script_of_the_same_name_does_not_replace_the_player() {
    let read = |path: &str| match path {
        "js/embed.js" => Some(b"loadComments()".to_vec()),
        "raft/embed.js" | "p/embed.js" => {
            Some(b"customElements.define('raft-playground')".to_vec())
        }
        _ => None,
    };
    let adds_player = |src: &str| {
        let page = format!("<head><script src={src}></script></head>{}", block(""));
        let html = render_page(page.as_bytes(), ("site", "a.html"), Some("raft"), &read);
        String::from_utf8(html.expect("no errors").html).expect("UTF-8").contains("./raft/embed.js")
    };
    assert!(adds_player("/js/embed.js") && adds_player("/absent/embed.js"));
    assert!(!adds_player("/base/p/embed.js?v=2"));
}

#[test]
fn an_empty_block_gets_a_warning() {
    let warnings = |html: &str| {
        let page = render_page(html.as_bytes(), ("site", "a.html"), None, &|_| None);
        page.expect("no errors").warnings.join("\n")
    };
    assert!(
        warnings("<pre class=raft>\n</pre>").contains("a.html:1:1: warning: this block is empty")
    );
    assert_eq!(warnings("<pre class=raft># embed: panels=roles</pre>"), "");
    assert_eq!(warnings("<raft-playground></raft-playground>"), "");
}

#[test]
fn a_task_follows_its_picture_once_however_often_it_is_rendered() {
    let task = "raft-scenario 1\ngoal Say \"go\".\nbutton <b>Go\ndo crash S1\nwhen S1 is down\n";
    let inline = format!("<raft-playground>{}</raft-playground>", task.replace('<', "&lt;"));
    for html in [&inline, "<raft-playground src=\"../my run.raft\"></raft-playground>"] {
        let page = String::from_utf8(render_with(html.as_bytes(), None, task.as_bytes()).unwrap())
            .unwrap();
        assert_eq!(page.matches(">&lt;b&gt;Go</button>").count(), 1, "{page}");
    }
}

/// `render_with` renders twice, and the second time draws a file's figure again from its element.
#[test]
fn the_element_of_a_block_keeps_every_option() {
    let options = "panels=roles,logs moving start=0.7s end=1.6s controls=no readonly autoplay loop \
                   speed=2 theme=dark lang=ko title=Mine height=500 load=visible";
    let block = format!("<pre class=raft># embed: src=../my%20run.raft {options}</pre>");
    let html = render(&block, None);
    assert!(html.contains("0:00.700&#8211;0:01.600"));

    let tag = html.split_once('>').expect("a tag").0.replace('"', "") + " ";
    for option in options.split_whitespace() {
        assert!(tag.contains(&format!(" {option} ")), "{option}: {tag}");
    }
}
