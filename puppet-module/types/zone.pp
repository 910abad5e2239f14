# @summary The name of a DNS zone, without the last dot.
type Discovery::Zone = Pattern[/\A[A-Za-z0-9_][A-Za-z0-9_-]{0,62}(\.[A-Za-z0-9_][A-Za-z0-9_-]{0,62})*\z/]
