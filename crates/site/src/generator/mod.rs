//! Puts the pages together into a site. Start at `page_list`, which gives each page its address. A
//! new kind of page is added there. `on_demand` makes the same files one at a time, and
//! `single_file` packs stories into one file. `manifest` lists a finished site for offline use.
//! `figure_folder` finds the figures that an author's folder holds already.
//! `scorm` packs a course for a learning platform.

pub(crate) mod figure_folder;
pub(crate) mod manifest;
pub(crate) mod on_demand;
pub(crate) mod page_list;
pub(crate) mod scorm;
pub(crate) mod single_file;
