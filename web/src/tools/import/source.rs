//! One log file in the browser, which another process may still be writing.

use super::js::{call, called_back, construct, get, wait};
use crate::ports::read_text;
use js_sys::{Array, Uint8Array};
use playback::Chunk;
use view::{FileSkipReason, Limit, SkippedFile, is_log};
use wasm_bindgen::JsValue;
use web_sys::Blob;

/// A log file, and the part of it that has been read.
#[derive(Clone)]
pub(crate) struct Source {
    pub(crate) path: String,
    /// A `FileSystemFileHandle` or a `FileSystemFileEntry`, which gives the current contents; or `null`.
    handle: JsValue,
    /// The `File` as it was chosen; or `null`. It becomes unreadable when the file changes.
    file: JsValue,
    offset: f64,
    /// The last bytes that were read. If they have changed, the file was replaced or truncated.
    last: Vec<u8>,
    /// The byte-order mark of a file in UTF-16, which its later parts lack.
    mark: Vec<u8>,
    is_compressed: bool,
}

/// The reason why a file was not read.
pub(crate) enum Failure {
    TooLong,
    Unreadable,
}

/// A read fails if the file changes while it starts, so a busy file needs several attempts.
const ATTEMPTS: usize = 60;
const COMPARED: usize = 256;
/// The most files and folders that are listed.
const MAX_ENTRIES: usize = 20_000;

impl Source {
    pub(crate) fn new(path: String, handle: JsValue, file: JsValue) -> Self {
        Self {
            path,
            handle,
            file,
            offset: 0.0,
            last: Vec::new(),
            mark: Vec::new(),
            is_compressed: false,
        }
    }

    /// A file that is named by the `name` of its handle or its `File`.
    pub(crate) fn named(handle: JsValue, file: JsValue) -> Self {
        let name = get(&handle, "name").as_string().or(get(&file, "name").as_string());
        Self::new(name.unwrap_or_default(), handle, file)
    }

    /// True if the file can be read again after it has changed.
    pub(crate) fn can_grow(&self) -> bool {
        self.handle.is_object()
    }

    /// The same file, to be read from its start.
    pub(crate) fn rewound(self) -> Self {
        Self::new(self.path, self.handle, self.file)
    }

    /// Replaces each dropped folder with the logs below it, and notes the other files.
    pub(crate) async fn expand(dropped: Vec<Self>, skipped: &mut Vec<SkippedFile>) -> Vec<Self> {
        let mut open = dropped;
        let mut files = Vec::new();
        open.reverse();
        while let Some(source) = open.pop() {
            let Some(reader) = call(&source.handle, "createReader", &[]) else {
                files.push(source);
                continue;
            };
            let mut entries = Vec::new();
            // Each call returns the next entries, until there are none.
            while let Some(batch) =
                called_back(&reader, "readEntries").await.map(|it| Array::from(&it))
                && 0 < batch.length()
            {
                entries.extend(batch.iter().map(|entry| Self::named(entry, JsValue::NULL)));
            }
            sim::sort_by_key(&mut entries, |entry| core::cmp::Reverse(entry.path.clone()));
            for mut entry in entries.into_iter().filter(|entry| !entry.path.starts_with('.')) {
                entry.path = format!("{}/{}", source.path, entry.path);
                let is_kept = get(&entry.handle, "isDirectory").is_truthy() || is_log(&entry.path);
                if is_kept && files.len() + open.len() < MAX_ENTRIES {
                    open.push(entry);
                } else {
                    let why =
                        if is_kept { FileSkipReason::Unreadable } else { FileSkipReason::Name };
                    skipped.push(SkippedFile { path: entry.path, reason: why });
                }
            }
        }
        files
    }

    async fn snapshot(&self) -> JsValue {
        let current = match wait(&self.handle, "getFile", &[]).await {
            None if self.can_grow() => called_back(&self.handle, "file").await,
            file => file,
        };
        current.unwrap_or_else(|| self.file.clone())
    }

    /// Reads what was written since the last call, decompressed. `spare` is the number of bytes that the log
    /// may still have.
    pub(crate) async fn read(
        &mut self,
        spare: &mut usize,
        skipped: &mut Vec<SkippedFile>,
    ) -> Result<Chunk, Failure> {
        let mut chunk = Chunk { path: self.path.clone(), ..Chunk::default() };
        if self.is_compressed {
            return Ok(chunk);
        }
        let mut bytes = self.read_from(self.offset - self.last.len() as f64, *spare).await?;
        if bytes.starts_with(&self.last) {
            bytes.drain(..self.last.len());
        } else {
            bytes = self.read_from(0.0, *spare).await?;
            self.offset = 0.0;
            self.last = Vec::new();
            self.mark = Vec::new();
            chunk.is_restart = true;
        }
        self.is_compressed = self.offset == 0.0 && bytes.starts_with(&[0x1f, 0x8b]);
        if self.is_compressed {
            let is_whole;
            (bytes, is_whole) = decompress(&bytes, *spare).await.ok_or(Failure::Unreadable)?;
            if !is_whole && bytes.len() <= *spare {
                bytes.truncate(bytes.iter().rposition(|it| *it == b'\n').map_or(0, |at| at + 1));
                skipped
                    .push(SkippedFile { path: self.path.clone(), reason: FileSkipReason::Damaged });
            }
        }
        *spare = spare.checked_sub(bytes.len()).ok_or(Failure::TooLong)?;
        chunk.text = self.consume(&bytes).await.ok_or(Failure::Unreadable)?;
        Ok(Chunk { is_last: self.is_compressed, ..chunk })
    }

    /// Decodes the next bytes of the file, and moves past them. A character that is not completely
    /// written yet is left for the next call.
    async fn consume(&mut self, bytes: &[u8]) -> Option<String> {
        if self.offset == 0.0
            && let Some(mark @ ([0xff, 0xfe] | [0xfe, 0xff])) = bytes.first_chunk()
        {
            self.mark = mark.to_vec();
        }
        let prefix = if self.offset == 0.0 { &[] } else { self.mark.as_slice() };

        // A browser may drop half a unit of UTF-16 without a replacement character.
        let unit = self.mark.len().max(1);
        let mut end = bytes.len() - bytes.len() % unit;
        let mut text = decode(prefix, &bytes[..end]).await?;
        while text.ends_with(char::REPLACEMENT_CHARACTER) && bytes.len() - end < char::MAX_LEN_UTF8
        {
            end -= unit;
            text = decode(prefix, &bytes[..end]).await?;
        }
        let bytes = &bytes[..end];

        self.offset += bytes.len() as f64;
        self.last.extend_from_slice(&bytes[bytes.len().saturating_sub(COMPARED)..]);
        self.last.drain(..self.last.len().saturating_sub(COMPARED));
        Some(text)
    }

    async fn read_from(&self, offset: f64, spare: usize) -> Result<Vec<u8>, Failure> {
        for _ in 0..ATTEMPTS {
            let file = self.snapshot().await;
            let size = get(&file, "size").as_f64().ok_or(Failure::Unreadable)?;
            if (spare.min(Limit::Bytes.max()) + COMPARED) as f64 + offset < size {
                return Err(Failure::TooLong);
            }
            let part = call(&file, "slice", &[offset.into()]).ok_or(Failure::Unreadable)?;
            if let Some(buffer) = wait(&part, "arrayBuffer", &[]).await {
                return Ok(Uint8Array::new(&buffer).to_vec());
            }
        }
        Err(Failure::Unreadable)
    }
}

/// The text of bytes that follow this byte-order mark.
async fn decode(mark: &[u8], bytes: &[u8]) -> Option<String> {
    let parts = Array::of2(&Uint8Array::from(mark), &Uint8Array::from(bytes));
    read_text(&Blob::new_with_u8_array_sequence(&parts).ok()?).await
}

/// Unpacks gzip until more than `max` bytes are there. Returns them, and true if the archive was complete.
async fn decompress(bytes: &[u8], max: usize) -> Option<(Vec<u8>, bool)> {
    let body = get(&construct("Response", &Uint8Array::from(bytes).into())?, "body");
    let stream = call(&body, "pipeThrough", &[construct("DecompressionStream", &"gzip".into())?])?;
    let reader = call(&stream, "getReader", &[])?;
    let mut text = Vec::new();
    while text.len() <= max
        && let Some(next) = wait(&reader, "read", &[]).await
    {
        if get(&next, "done").is_truthy() {
            return Some((text, true));
        }
        text.append(&mut Uint8Array::new(&get(&next, "value")).to_vec());
    }
    Some((text, false))
}
