# Checks the dependencies against RustSec's advisories. It also runs weekly, because a new advisory
# needs no commit of ours. .cargo/deny.toml has the exceptions.
name: Advisories
on:
  push:
  pull_request:
  schedule:
    - cron: "17 4 * * 1"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  advisories:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      # This installs cargo-deny, and runs `cargo deny check advisories`.
      - run: cargo xtask test advisories
