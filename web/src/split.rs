//! The points at which the program is divided into downloads.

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
