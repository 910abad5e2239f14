# @summary The secret of an ACL token, which may be Sensitive.
type Discovery::Token = Variant[String, Sensitive[String]]
