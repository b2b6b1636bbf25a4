# Publishes raft-lab.html on GitHub Pages. RELEASING.md says what to set up before the first run.
name: Publish the web page

on:
  workflow_call:
  workflow_dispatch:

permissions: {}

concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  # This job runs the code of packages, so it may only read.
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npm ci --ignore-scripts
      - run: node tools/build/page.ts
      - name: Put the page at the site's address, and under its own name
        run: |
          mkdir site
          cp raft-lab.html site/index.html
          cp raft-lab.html site/raft-lab.html
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site
          # By default it expires after a day, and a failed deployment cannot be run again.
          retention-days: 30

  publish:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
