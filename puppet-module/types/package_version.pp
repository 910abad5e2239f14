# @summary The version of a package to install: any version, the latest, or a version of apt or rpm.
type Discovery::Package_version = Variant[
  Enum['installed', 'present', 'latest'],
  Pattern[/\A(\d+:)?\d[A-Za-z0-9.+~-]*\z/],
]
