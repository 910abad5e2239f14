# @summary A URL for HTTP or HTTPS that may be Sensitive or Deferred.
type Discovery::Secret_url = Variant[Discovery::Http_url, Sensitive[Discovery::Http_url], Discovery::Deferred_secret]
