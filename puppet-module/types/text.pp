# @summary Text that may be Sensitive or Deferred.
type Discovery::Text = Variant[Pattern[/\A[^\0]*\z/], Sensitive[Pattern[/\A[^\0]*\z/]], Discovery::Deferred_secret]
