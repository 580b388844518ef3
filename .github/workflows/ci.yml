# Tests every change. After the tests, main is deployed to GitHub Pages and a tag is released.
name: CI
on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
jobs:
  # The checks of .ci/run and rustdoc, side by side.
  test:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: lint, checks: format js licences lint doc }
          - { name: native, checks: chromium compile unit shell }
          - { name: browser, checks: page journeys details smoke }
    name: ${{ matrix.name }}
    runs-on: ubuntu-latest
    # Ubuntu has its browsers only as snaps; the checks install Debian's.
    container:
      image: rust:1.100-bookworm
      # Browsers can crash with Docker's default of 64 MB.
      options: --shm-size=2g
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - uses: actions/cache@v5
        with:
          path: |
            /usr/local/cargo/registry
            target
          key: ${{ matrix.name }}-${{ hashFiles('Cargo.lock', 'Cargo.toml', 'rust-toolchain.toml', 'crates/xtask/**') }}
          restore-keys: ${{ matrix.name }}-
      - run: bash .ci/run ${{ matrix.checks }}
        env:
          # Firefox refuses to run as root in GitHub's home folder, which another user owns.
          HOME: /root
          # These jobs run side by side, so they have time for the whole sweeps.
          ALL_SEEDS: 1
      - if: failure() && matrix.name == 'browser'
        uses: actions/upload-artifact@v7
        with:
          name: last-screens
          path: target/browser/*.png

  quick:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - run: cargo xtask quick

  # Fails if the module is more than 1% larger than .ci/module-size says.
  size:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - run: cargo xtask test size

  install:
    if: github.event_name != 'pull_request'
    runs-on: ubuntu-latest
    container:
      image: rust:1.100-bookworm
      options: --shm-size=2g
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          # Cargo cannot install from a shallow clone.
          fetch-depth: 0
      - run: git config --global --add safe.directory '*'
      - name: Compare the tag with the version
        if: github.ref_type == 'tag'
        run: |
          version=$(cargo pkgid regionscope | sed 's/.*@//')
          echo "The tag is $GITHUB_REF_NAME, and Cargo.toml has the version $version."
          test "$GITHUB_REF_NAME" = "v$version"
      - run: cargo package --locked --no-default-features --package 'regionscope*'
      - run: cargo xtask try-install

  pages:
    if: github.ref == 'refs/heads/main'
    needs: [test, size, install]
    runs-on: ubuntu-latest
    concurrency: pages
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
      - run: |
          address=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq .html_url)
          echo "ADDRESS=$address" >> "$GITHUB_ENV"
        env:
          GH_TOKEN: ${{ github.token }}
      - run: cargo xtask build --address "$ADDRESS"
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: deployment
        uses: actions/deploy-pages@v5

  archive:
    # A run that is started by hand on a branch tries the archives without publishing them.
    if: github.ref_type == 'tag' || github.event_name == 'workflow_dispatch'
    needs: [test, quick, size, install]
    strategy:
      matrix:
        os: [ubuntu-24.04, ubuntu-24.04-arm, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    steps:
      - uses: actions/checkout@v7
      - run: cargo xtask dist
      - run: bash .ci/try-archive target/archives/*
        shell: bash
      - name: Run the archive on the oldest supported systems
        if: runner.os == 'Linux'
        run: |
          for image in redhat/ubi8 ubuntu:20.04; do
            docker run --rm --volume "$PWD:/checkout:ro" --workdir /checkout "$image" \
              bash .ci/try-archive target/archives/*.tar.gz
          done
      - uses: actions/upload-artifact@v7
        with:
          name: archive-${{ matrix.os }}
          path: target/archives/*
          if-no-files-found: error

  release:
    if: github.ref_type == 'tag'
    needs: archive
    runs-on: ubuntu-latest
    permissions:
      actions: read
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - run: |
          gh run download "$GITHUB_RUN_ID" --pattern 'archive-*'
          mv archive-*/regionscope-* .
          sha256sum -- regionscope-* > SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes regionscope-* SHA256SUMS
