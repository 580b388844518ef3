//! Links, files and browser storage that people have saved keep opening.

mod compat;
mod first_formats;
mod links;
mod revisions;
mod withdrawn;
