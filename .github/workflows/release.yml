# Pushing the tag vVERSION releases that version. RELEASING.md says what to set up before the first run.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/tests.yml
    with:
      # RELEASING.md says when to remove this.
      only-linux-blocks: true

  pack:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - name: Check the tag, and take the release notes from the changelog
        run: |
          version=$(node --print 'require("./package.json").version')
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but package.json has version $version."
            exit 1
          fi
          awk -v version="$version" '/^## / { inside = ($2 == version); next } inside' CHANGELOG.md > notes.md
          if ! grep --quiet . notes.md; then
            echo "::error::CHANGELOG.md says nothing about $version."
            exit 1
          fi
      - run: npm ci --ignore-scripts
      - run: npm run package
      - run: cp dist/raft-lab.html .
      - uses: actions/upload-artifact@v6
        with:
          name: release
          path: |
            raft-lab.vsix
            raft-lab.html
            notes.md

  # This job may write to the repository, so it runs no code of packages.
  github:
    needs: [test, pack]
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: write
    # The condition of a job cannot read secrets, but it can read these outputs.
    outputs:
      has-marketplace-secrets: ${{ secrets.AZURE_CLIENT_ID != '' && secrets.AZURE_TENANT_ID != '' }}
      has-open-vsx-secret: ${{ secrets.OVSX_PAT != '' }}
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: release
      - name: Create the release
        run: >-
          gh release create "$GITHUB_REF_NAME" raft-lab.vsix raft-lab.html
          --verify-tag --title "Raft Lab ${GITHUB_REF_NAME#v}" --notes-file notes.md
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}

  pages:
    needs: github
    if: vars.PUBLISH_PAGES == 'true'
    permissions:
      contents: read
      pages: write
      id-token: write
    uses: ./.github/workflows/pages.yml

  marketplace:
    needs: github
    if: needs.github.outputs.has-marketplace-secrets == 'true'
    runs-on: ubuntu-latest
    timeout-minutes: 10
    # Entra ID trusts this environment. Without one, it would have to trust each tag by name.
    environment: marketplace
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npm ci --ignore-scripts
      - uses: actions/download-artifact@v7
        with:
          name: release
      - uses: azure/login@v3
        with:
          client-id: ${{ secrets.AZURE_CLIENT_ID }}
          tenant-id: ${{ secrets.AZURE_TENANT_ID }}
          allow-no-subscriptions: true
      # The resource is Azure DevOps, which manages the Marketplace's accounts.
      - name: Print the id that must be a member of the publisher
        run: >-
          az rest --url https://app.vssps.visualstudio.com/_apis/profile/profiles/me
          --resource 499b84ac-1321-427f-aa17-267ca6975798 --query id
      - run: npx vsce publish --azure-credential --skip-duplicate --packagePath raft-lab.vsix

  open-vsx:
    needs: github
    if: needs.github.outputs.has-open-vsx-secret == 'true'
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npm install --ignore-scripts ovsx@1.5.0
      - uses: actions/download-artifact@v7
        with:
          name: release
      - run: npx ovsx publish raft-lab.vsix --skip-duplicate
        env:
          OVSX_PAT: ${{ secrets.OVSX_PAT }}
