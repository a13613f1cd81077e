# Gives every push and pull request the quick test on Linux and macOS, and the slow test in parallel jobs.
# It runs its tarball on macOS, on Windows and on the oldest supported versions of Node.
# A tag such as v0.2.0 then gets the files of `cargo xtask release`, and its site is published.
# docs/CONTRIBUTING.md has the repository settings that this needs.
name: Test and release

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:

permissions:
  contents: read

jobs:
  quick:
    name: quick (${{ matrix.os }})
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: ubuntu-24.04, chrome: /usr/bin/google-chrome }
          - { os: macos-latest, chrome: /Applications/Google Chrome.app/Contents/MacOS/Google Chrome }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    env:
      CHROME: ${{ matrix.chrome }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - name: Install the toolchain of rust-toolchain.toml
        run: rustup toolchain install
      - uses: Swatinem/rust-cache@6323deb102c322ba6fcbdcafc7e3dddab59af2b6 # v2.9.2
        with:
          save-if: ${{ github.ref == 'refs/heads/main' }}
      - run: cargo xtask test
      - if: runner.os == 'Linux'
        name: Compile the fuzz targets
        run: |
          cargo check --locked --manifest-path fuzz/Cargo.toml
          RUSTFLAGS="--cfg fuzzing" cargo check --locked --package orrery-web

  slow:
    name: slow (${{ matrix.job }})
    strategy:
      fail-fast: false
      matrix:
        # Together these are all stages of the slow test.
        include:
          - { job: lints, stages: clippy doc }
          - { job: rust, stages: native }
          - { job: package, stages: build tsc package node }
          - { job: browser, stages: browser }
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    env:
      CHROME: /usr/bin/google-chrome
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - if: github.ref_type == 'tag'
        name: Check that the tag is the package's version
        run: test "$GITHUB_REF_NAME" = "v$(jq -r .version npm/package.json)"
      # A tag restores neither cache, so that nothing from an earlier run can end up in the published files.
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
          cache: ${{ github.ref_type != 'tag' && 'npm' || '' }}
      - name: Install the toolchain of rust-toolchain.toml
        run: rustup toolchain install
      - if: github.ref_type != 'tag'
        uses: Swatinem/rust-cache@6323deb102c322ba6fcbdcafc7e3dddab59af2b6 # v2.9.2
        with:
          key: ${{ matrix.job }}
          # Every pull request can read the cache of main, and caches of their own would evict it.
          save-if: ${{ github.ref == 'refs/heads/main' }}
      - run: cargo xtask test --slow ${{ matrix.stages }}
      - if: matrix.job == 'package'
        run: cargo xtask release
      - if: matrix.job == 'package'
        uses: actions/upload-artifact@v6
        with:
          name: release
          path: dist/release
          if-no-files-found: error
          retention-days: 7
      - if: matrix.job == 'package' && github.ref_type == 'tag'
        uses: actions/upload-pages-artifact@v5
        with:
          path: dist/hosted

  smoke:
    needs: slow
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: macos-latest, node: "26" }
          - { os: windows-latest, node: "26" }
          # The lower bound of `engines` in npm/package.json.
          - { os: ubuntu-24.04, node: "26.0.0" }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
          package-manager-cache: false
      - uses: actions/download-artifact@v7
        with:
          name: release
          path: dist/release
      - run: node xtask/js/smoke.js dist/release

  release:
    if: github.ref_type == 'tag'
    needs: [quick, slow, smoke]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: release
      - run: sha256sum --check SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" ./* --verify-tag --notes "See npm/CHANGELOG.md."
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}

  site:
    needs: release
    runs-on: ubuntu-24.04
    permissions:
      id-token: write
      pages: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5
