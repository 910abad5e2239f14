# @summary The version of a package to install: `installed`, `latest`, or a version number as apt or rpm writes it.
type Discovery::Package_version = Variant[
  Enum['installed', 'present', 'latest'],
  Pattern[/\A(\d+:)?\d[A-Za-z0-9.+~-]*\z/],
]
