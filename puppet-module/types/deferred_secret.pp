# @summary A secret that a function returns on the node, so that the catalog does not contain it.
type Discovery::Deferred_secret = Variant[Deferred, Sensitive[Deferred]]
