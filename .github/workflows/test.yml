name: Test

on:
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        # The oldest and the newest that are supported.
        node: ['20.19', '24']
    # `.ci/run` installs Debian's browsers, which Ubuntu does not package.
    container:
      image: node:${{ matrix.node }}-bookworm
      options: --init --shm-size=2g
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - run: .ci/run
        env:
          # Firefox refuses a home folder that belongs to another user, as the runner's does.
          HOME: /root
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results-${{ matrix.node }}
          path: test-results
