# Releases the version of a tag. .github/RELEASING.md has the steps before and after it.
# A second run adds what is missing, and replaces nothing that is staged or published.
name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  test:
    uses: ./.github/workflows/test.yml

  # An archive has Node for the processor of the machine that builds it.
  build:
    strategy:
      matrix:
        include:
          - { arch: x64, runner: ubuntu-24.04 }
          - { arch: arm64, runner: ubuntu-24.04-arm }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
        with: { persist-credentials: false }
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
      - name: Compare the tag with the version
        run: |
          version=v$(node -p "require('./package.json').version")
          if [ "$GITHUB_REF_NAME" != "$version" ]; then
            echo "The tag is $GITHUB_REF_NAME, but package.json has $version. Delete the tag, and create it with npm version." >&2
            exit 1
          fi
      # npm needs the repository for the provenance and for the readme's pictures. A crash prints the address for bugs.
      - name: Name the repository
        run: |
          url=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY
          npm pkg set repository.type=git repository.url="git+$url.git" bugs.url="$url/issues"
      - run: npm ci
      - name: Make and try the archive
        run: |
          archive=$(npm run -s archive)
          tar -xzf "$archive" -C "$RUNNER_TEMP"
          "$RUNNER_TEMP/${archive%.tar.gz}/swarmtop" status --simulate tutorial
      - name: Make and try the package
        if: matrix.arch == 'x64'
        run: |
          npm install --global --prefix "$RUNNER_TEMP/global" "./$(npm pack -s)"
          "$RUNNER_TEMP/global/bin/swarmtop" status --simulate tutorial
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.arch }}
          path: swarmtop-*gz
          if-no-files-found: error
          overwrite: true

  # The jobs with write access run no code of the project or of its packages.
  npm:
    needs: [test, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      id-token: write
    steps:
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
      - uses: actions/download-artifact@v8
        with: { name: x64 }
      # Only the first release needs the token. Afterwards npm trusts this workflow.
      - name: Stage the package for the maintainer's approval
        env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
        run: |
          registry=$(npm config get registry)
          [ -z "$NPM_TOKEN" ] || npm config set "${registry#*:}:_authToken" "$NPM_TOKEN"
          if npm stage publish ./swarmtop-*.tgz --provenance --access public 2>&1 | tee npm.log; then
            echo "::notice::$GITHUB_REF_NAME is staged. Approve it at npmjs.com, under Staged Packages."
          elif grep -Eiq 'cannot (publish over|stage)( the)? previously (published|staged) version' npm.log; then
            echo "::warning::npm already has $GITHUB_REF_NAME. To replace a staged version, reject it and run this job again."
          else
            exit 1
          fi

  github:
    needs: [test, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with: { fetch-depth: 0, persist-credentials: false }
      - uses: actions/download-artifact@v8
        with: { merge-multiple: true }
      - name: Write the checksums and the notes
        run: |
          sha256sum swarmtop-*gz > checksums.txt
          if previous=$(git describe --tags --abbrev=0 --match 'v*' HEAD^ 2>/dev/null); then
            git log --no-merges --reverse --format='- %s' "$previous..HEAD"
          else
            echo 'The first release.'
          fi > notes.md
      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
        # An interrupted upload leaves a draft, which does not count.
        run: |
          if [ "$(gh release view "$GITHUB_REF_NAME" --json isDraft --jq .isDraft)" = false ]; then
            echo "::warning::GitHub already has the release $GITHUB_REF_NAME. Its files are unchanged."
          else
            gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file notes.md swarmtop-*gz checksums.txt
          fi
