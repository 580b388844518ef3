//! Every test that needs no browser, linked once: a program for each file took longer to link than
//! to run.

mod course;
mod diagnosis;
mod page;
mod repository;
mod saved;
mod sim;
mod topology;
