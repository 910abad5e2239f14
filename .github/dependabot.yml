version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    ignore:
      # CVE-2026-22028
      - dependency-name: org.webjars.npm:preact
        versions: ['[10.26.5,10.28.2)']
    groups:
      compatible:
        update-types: [minor, patch]
  - package-ecosystem: npm
    directory: /.ci/lint
    schedule:
      interval: monthly
    groups:
      linters:
        patterns: ['*']
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ['*']
