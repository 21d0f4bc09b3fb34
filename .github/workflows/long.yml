name: Long tests

on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  long:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        shard: [simulations, course, units, browser-1, browser-2, browser-3, browser-4, browser-5, browser-6]
    # As root on Debian, the tests install Chromium themselves.
    container:
      image: node:26-trixie
      options: --init --shm-size=2g
    timeout-minutes: 30
    steps:
      # One test updates from the build of an earlier release.
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: npm run test:long ${{ matrix.shard }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results-${{ matrix.shard }}
          path: test-results
