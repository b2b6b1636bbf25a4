name: Tests

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      only-linux-blocks:
        description: Report failures on macOS and Windows, but pass in spite of them
        type: boolean
        default: false
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: tests-${{ github.ref }}
  cancel-in-progress: true

jobs:
  quick:
    name: npm test (${{ matrix.system }})
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.system }}
    continue-on-error: ${{ inputs.only-linux-blocks == true && matrix.system != 'ubuntu-latest' }}
    timeout-minutes: 25
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npm test
        # A step that times out only fails. A job that times out is cancelled, which would stop a release.
        timeout-minutes: 15
      - name: Keep the reports
        if: always()
        uses: actions/upload-artifact@v6
        with:
          name: results-${{ matrix.system }}
          path: out/results

  # Together these jobs are `npm run test:all`. test/unit/runner/stages.test.ts checks that no stage is missing.
  all:
    name: .ci/run ${{ matrix.set }}
    strategy:
      fail-fast: false
      matrix:
        set: [all-node, all-pages, all-programs, all-vscode]
    runs-on: ubuntu-latest
    # This is over twice the time on two slow cores, so that it ends only a job that hangs.
    timeout-minutes: ${{ matrix.set == 'all-vscode' && 40 || 25 }}
    # .ci/run installs Debian's packages. Without --init, a process that a test has killed stays a zombie.
    container:
      image: node:26-bookworm
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      # No Node comes with the newest npm, and this job uses npm the most.
      - if: matrix.set == 'all-vscode' && !inputs.only-linux-blocks
        run: npm install --global npm@latest
      - run: bash .ci/run ${{ matrix.set }}
      - name: Keep the reports, the times of the stages and the pictures
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v6
        with:
          name: results-${{ matrix.set }}
          path: |
            out/results
            out/pictures
