# @summary A string that is not empty; it may be Sensitive or Deferred.
type Discovery::Secret_string = Variant[String[1], Sensitive[String[1]], Discovery::Deferred_secret]
