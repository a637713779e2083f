//! The points at which the program is divided into downloads.
//!
//! | Download | Contents | Loaded |
//! | --- | --- | --- |
//! | first | Yew, and the choice of the screen | always |
//! | `front` | the first screen, and the simulator, which the other downloads share | for the first screen |
//! | `figure` | an embed with its styles (`web/styles/figure.css`) | in a frame, or for `?embed` |
//! | `lab` | the lab and the lesson view. It shares the player with `figure` | for a link; behind the first screen; for an embed's tool |
//! | `card` | the card with its styles (`web/styles/card`), the story's rows and the forecast: the part of the player that its first frame does not need | right after `figure` or `lab` |
//! | `dialogs` | the small dialogs, the timeline's overview (`web/styles/dialogs`), the walkthrough, and the lab's side of an embed | right after `lab`; for an embed's tool |
//! | `algorithm` | the handlers in Why, and their styles (`web/styles/algorithm`) | on demand; the lab prefetches it |
//! | `violation` | the story of a violation, and its replay | on demand; the lab prefetches it |
//! | `lessons` | the English lessons, as text | for a run that names a lesson; otherwise with the tools |
//! | `tools`, `import` | the tools and their styles (`web/styles/tools`); the scenario tool then loads the editor | on demand; the lab prefetches them |
//! | `gif` | the GIF encoder of Share | on demand |
//! | `puzzles` | the levels, their screen, that of a task's link, and their styles (`web/styles/puzzles`) | on demand |
//! | `exercises` | the exercises; then QuickJS and the editor | on demand |
//! | `ko`, `zh` | one language, as text | when it is chosen |
//!
//! `split!` marks a function whose code, with all that only it uses, goes into a download; `web/start/parts.js` exports a
//! loader for each. `cargo xtask build` has [wasm-split](https://github.com/WorldSEnder/wasm-split-prototype)
//! divide the program, into one file for each set of downloads that share code. The development build of `cargo
//! xtask serve` and a plain `trunk build` give one whole program. `index.html` lists the files, and `web/start/loader.js`
//! fetches them.
//!
//! Invariants: every file that must match its build has a versioned name (`web/build`,
//! `upgrade.test.mjs`). The first screen and the embed stay within their sizes in `web/budget.json`
//! (`size.test.mjs`). A click during a download is handled when it ends; a failure offers Retry, or Reload for a
//! replaced build (`downloads.test.mjs`).

/// Defines an async function whose body, with everything that only it uses, is in a download of its own. Without the
/// feature `split`, the program is one file.
macro_rules! split {
    ($download:ident, $(#[$doc:meta])* $visibility:vis fn $name:ident() -> $result:ty $body:block) => {
        $(#[$doc])*
        $visibility async fn $name() -> Result<$result, $crate::downloads::Failure> {
            #[cfg_attr(feature = "split", wasm_split_helpers::wasm_split($download, fallible))]
            fn $name() -> Result<$result, $crate::downloads::Failure> {
                Ok($body)
            }
            $crate::downloads::fetch(stringify!($download)).await?;
            let result = $name();
            #[cfg(feature = "split")]
            let result = result.await;
            result
        }
    };
}
pub(crate) use split;
