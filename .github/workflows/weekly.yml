name: Weekly

on:
  schedule:
    - cron: '17 2 * * 6'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  release:
    uses: ./.github/workflows/tests.yml
    with:
      kind: release

  long:
    uses: ./.github/workflows/tests.yml
    with:
      kind: long
