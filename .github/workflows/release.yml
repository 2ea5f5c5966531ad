name: release

# `nodes/deploy/release tag` makes the tag.
on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  programs:
    strategy:
      matrix:
        # The program runs with the C library of its build machine or a newer one, so that machine is an old one.
        runner: [ubuntu-22.04, ubuntu-22.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
      - name: The tests have this version's data
        run: test -d "tests/released/${GITHUB_REF_NAME#v}"
      - run: nodes/deploy/release archive deb image
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.runner }}
          path: |
            target/packages/*
            !target/packages/SHA256SUMS

  draft:
    needs: programs
    # Debian, as root: the SDKs' scripts install their tools.
    runs-on: ubuntu-latest
    container: rust:1-trixie
    timeout-minutes: 60
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$PWD"
      - run: apt-get update && apt-get install --yes gh npm python3-venv
      - uses: actions/download-artifact@v4
        with:
          path: target/packages
          merge-multiple: true
      - run: nodes/deploy/release sbom sdks
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes "See CHANGELOG.md." target/packages/*
        env:
          GH_TOKEN: ${{ github.token }}
