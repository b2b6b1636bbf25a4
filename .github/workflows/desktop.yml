name: Desktop VS Code

on:
  push:
    branches: [main]
  pull_request:
  # VS Code has a new release each week.
  schedule:
    - cron: "17 5 * * 1"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: desktop-${{ github.ref }}
  cancel-in-progress: true

jobs:
  main-path:
    name: The main path (${{ matrix.system }})
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    defaults:
      run:
        shell: bash
    env:
      # Electron needs a display.
      WITH_DISPLAY: ${{ matrix.system == 'ubuntu-latest' && 'xvfb-run -a' || 'env' }}
      RAFT_LAB_VSCODE: download
      RAFT_LAB_TESTS: fewer
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npm ci --ignore-scripts
      - run: node build.ts --tests
      - name: The main path, of which nothing is skipped
        run: $WITH_DISPLAY node test/vscode/run.ts --version newest --grep '^the main path' --no-skips
      - name: The other tests inside VS Code, without Go and without their clicks
        run: $WITH_DISPLAY node test/vscode/run.ts --version newest --grep "^(?!the main path|recording a student's own Raft)"
      - name: Keep the results
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v6
        with:
          name: desktop-${{ matrix.system }}
          path: out/results
