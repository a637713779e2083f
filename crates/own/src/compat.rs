//! Released names and items that our own code does not use. They keep earlier programs working.

use crate::exercises::{COURSE, Exercise};

/// The whole server, then the first three exercises. The length is part of the released type, so it does not grow.
pub const EXERCISES: [Exercise; 4] =
    [COURSE[COURSE.len() - 1].files, COURSE[0].files, COURSE[1].files, COURSE[2].files];
