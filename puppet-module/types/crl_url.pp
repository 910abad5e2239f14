# @summary The source of revocation lists: a URL, a list of URLs to try in order, or false for no download.
type Discovery::Crl_url = Variant[Boolean[false], Discovery::Http_url, Array[Discovery::Http_url, 1, 16]]
