# @summary Prefixes of names: a list, or a single string. The empty prefix matches all names.
type Discovery::Prefixes = Variant[Pattern[/\A[^[:cntrl:]]*\z/], Array[Pattern[/\A[^[:cntrl:]]*\z/]]]
