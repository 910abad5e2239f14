# @summary The secret of an ACL token, which may be Sensitive or Deferred.
type Discovery::Token = Variant[String, Sensitive[String], Discovery::Deferred_secret]
