name: Tests

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: tests-${{ github.ref }}
  cancel-in-progress: true

jobs:
  quick:
    name: npm test (${{ matrix.system }}, Node ${{ matrix.node }})
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-latest, macos-latest, windows-latest]
        # With Node 20 the tests fetch a newer one; with 24 they use the user's own.
        node: [20, 24]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: ${{ matrix.node }}
      - run: npm test

  all:
    name: .ci/run
    runs-on: ubuntu-latest
    # It takes up to 28 minutes on two slow cores.
    timeout-minutes: 45
    # .ci/run installs Debian's packages. Without --init, a process that a test has killed stays a zombie.
    container:
      image: node:24-bookworm
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: bash .ci/run
      - name: Keep the reports, the times of the stages and the pictures
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v6
        with:
          name: results
          path: |
            out/results
            out/pictures
