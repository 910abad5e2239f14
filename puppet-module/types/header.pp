# @summary Headers of an HTTP request: a hash of header names, each with a value or a list of values.
type Discovery::Header = Hash[
  Pattern[/\A[!#$%&'*+.^_`|~0-9A-Za-z-]+\z/],
  Variant[Discovery::Header_value, Array[Discovery::Header_value, 1]],
]
