# @summary Converts request headers to the form of a definition file: a list of values for each name.
#
# @api private
#
# @param headers
#   One value or several by name; the whole hash may be Sensitive.
#
# @return [Variant[Hash[String[1], Array], Sensitive[Hash[String[1], Array]]]]
#   The headers as lists; Sensitive if `headers` is.
#
# @example
#   discovery::headers({ 'Accept' => 'text/plain' }) # => { 'Accept' => ['text/plain'] }
function discovery::headers(
  Variant[Discovery::Header, Sensitive[Discovery::Header]] $headers,
) >> Variant[Hash[String[1], Array], Sensitive[Hash[String[1], Array]]] {
  $lists = Hash($headers.unwrap.map |$name, $values| { [$name, [$values].flatten] })
  $headers ? {
    Sensitive => Sensitive($lists),
    default   => $lists,
  }
}
