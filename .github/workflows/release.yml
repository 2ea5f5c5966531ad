name: release

# `nodes/deploy/release tag` makes the tag.
on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  tests:
    uses: ./.github/workflows/ci.yml

  files:
    needs: tests
    strategy:
      matrix:
        include:
          - runner: ubuntu-24.04
            parts: ""
          # The SDKs and the SBOM are the same for both.
          - runner: ubuntu-24.04-arm
            parts: archive deb
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 120
    # A program that is linked on a newer Debian needs a newer glibc. Privileged, for buildah.
    container:
      image: rust:1-bookworm
      options: --privileged
    env:
      # overlayfs cannot be stacked on the container's own.
      STORAGE_DRIVER: vfs
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: git config --global --add safe.directory "$PWD"
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
      - run: apt-get update && apt-get install --yes --no-install-recommends buildah python3-venv
      - name: This version is complete, and the tests have its data
        run: nodes/deploy/release check && test -d "tests/released/${GITHUB_REF_NAME#v}"
      - run: nodes/deploy/release ${{ matrix.parts }}
      - run: nodes/deploy/release image
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: ${{ matrix.runner }}
          path: |
            target/packages/*
            !target/packages/SHA256SUMS

  draft:
    needs: files
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          path: packages
          merge-multiple: true
      - run: cd packages && sha256sum -- * >../SHA256SUMS
      - uses: actions/attest-build-provenance@a2bbfa25375fe432b6a289bc6b6cd05ecd0c4c32 # v4.1.0
        with:
          subject-checksums: SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes "See CHANGELOG.md." packages/* SHA256SUMS
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
