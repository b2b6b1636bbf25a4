# Virtual time patches Go's runtime, so each new Go can break it. This finds out before a student does.
name: The recorder with the newest Go

on:
  schedule:
    - cron: "17 5 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  versions:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      list: ${{ steps.find.outputs.list }}
    steps:
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      - name: Find the next release candidate
        id: find
        shell: bash
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          next="1.$(($(go env GOVERSION | cut -d. -f2) + 1))"
          number=$(gh api "repos/golang/go/git/matching-refs/tags/go${next}rc" \
            --jq 'map(.ref | split("rc")[1] | tonumber) | max // empty')
          if [ -n "$number" ]; then
            echo "list=[\"stable\", \"$next.0-rc.$number\"]" >> "$GITHUB_OUTPUT"
          else
            echo "::notice::Go $next has no release candidate yet."
            echo 'list=["stable"]' >> "$GITHUB_OUTPUT"
          fi

  recorder:
    needs: versions
    strategy:
      fail-fast: false
      matrix:
        go: ${{ fromJSON(needs.versions.outputs.list) }}
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - uses: actions/setup-go@v6
        with:
          go-version: ${{ matrix.go }}
          cache: false
      - run: npm test -- recorder
      - name: Virtual time with the race detector
        run: node --test test/features/go-lab/recorder/virtual.test.ts
        env:
          RAFT_LAB_RACE: "1"
      # A released Delve may refuse a release candidate.
      - name: The debugger
        if: matrix.go == 'stable'
        run: |
          go install github.com/go-delve/delve/cmd/dlv@latest
          npm test -- debugger
