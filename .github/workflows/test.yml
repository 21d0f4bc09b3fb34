name: Test

on:
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    # `.ci/run` installs Debian's browsers, which Ubuntu does not package.
    container:
      image: node:26-trixie
      options: --init --shm-size=2g
    timeout-minutes: 120
    steps:
      # One test updates from the build of an earlier release.
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
        env:
          HOME: /root
      - run: .ci/run
        env:
          # Firefox refuses a home folder that belongs to another user, as the runner's does.
          HOME: /root
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results
          path: test-results

  # What a newcomer runs, in a path with a space.
  systems:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    defaults:
      run:
        shell: bash
        working-directory: My Course
    steps:
      - uses: actions/checkout@v7
        with:
          path: My Course
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm test
      - run: npm run -s check examples/shop.yml
      - run: npm pack
      - name: npm start serves the page, the search and the lessons
        run: |
          HOST=127.0.0.1 npm start &
          for path in '' docs/ docs/search.json read/ de/read/; do
            curl -fsS --retry 40 --retry-delay 3 --retry-connrefused "http://127.0.0.1:5173/$path" >/dev/null
          done
