//! Prints the number of bytes that a web host sends for the given files with brotli at its best.

use std::io::{self, Write};
use std::{env, fs::File};

use brotli::enc::BrotliEncoderParams;

fn main() -> io::Result<()> {
    let parameters = BrotliEncoderParams { quality: 11, lgwin: 22, ..Default::default() };
    let mut total = 0;
    for path in env::args_os().skip(1) {
        total += brotli::BrotliCompress(&mut File::open(path)?, &mut io::sink(), &parameters)?;
    }
    writeln!(io::stdout(), "{total}")
}
