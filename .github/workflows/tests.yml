# Runs each shard, or each long test, on a machine of its own. The other workflows call this one.
name: Tests

on:
  workflow_call:
    inputs:
      kind:
        description: change, release or long, as for ./test
        type: string
        required: true

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-24.04
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - id: list
        shell: bash
        env:
          KIND: ${{ inputs.kind }}
        run: |
          if [ "$KIND" = long ]; then
            awk '/^[^#]/ { print $1 }' acceptance/src/main/sh/long.txt
          else
            ./test shards "$KIND"
          fi | jq -Rnr '"names=\([inputs] | unique)"' >>"$GITHUB_OUTPUT"

  test:
    name: ${{ matrix.name }}
    needs: list
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.kind == 'long' && 360 || 90 }}
    strategy:
      fail-fast: false
      matrix:
        name: ${{ fromJSON(needs.list.outputs.names) }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # The tests of upgrades build the released commits.
          fetch-depth: 0
      - uses: mamba-org/setup-micromamba@v2
      - env:
          VERB: ${{ inputs.kind == 'long' && 'long' || 'shard' }}
          NAME: ${{ matrix.name }}
        run: .ci/in-debian ./test "$VERB" "$NAME"
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v5
        with:
          name: ${{ inputs.kind }}-${{ strategy.job-index }}
          path: target/test
          overwrite: true
          retention-days: 14
