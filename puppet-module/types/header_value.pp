# @summary The value of a header, on one line; it may be Sensitive or Deferred.
type Discovery::Header_value = Variant[Pattern[/\A[^\r\n\0]*\z/], Sensitive[Pattern[/\A[^\r\n\0]*\z/]], Discovery::Deferred_secret]
