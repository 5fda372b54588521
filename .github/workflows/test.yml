name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  linux:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
      # zsh refuses completions that all users can change, and the sshd of the tests refuses a locked account.
      - run: |
          [ ! -d /usr/share/zsh ] || sudo chmod -R go-w /usr/share/zsh
          sudo usermod -p '*' root
      # The PATH of sudo lacks this Node.
      - run: sudo env "PATH=$PATH" .ci/run

  macos:
    runs-on: macos-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
      - run: npm ci
      - run: npm test
