# @summary Metadata, as a hash of names and values. Every value is written as a string, and undef values are left out.
type Discovery::Meta = Hash[
  Pattern[/\A(?!consul-)[A-Za-z0-9_-]{1,128}\z/],
  Optional[Variant[String[0, 512], Numeric, Boolean]],
  0,
  64,
]
