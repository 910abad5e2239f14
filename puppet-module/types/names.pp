# @summary Certnames or roles: a list, or a single string.
type Discovery::Names = Variant[Discovery::Id, Array[Discovery::Id]]
