# @summary Converts the additional addresses of a service to the form of its definition file.
#
# @api private
#
# @param addresses
#   The addresses by role.
#
# @return [Hash[String[1], Hash[String[1], NotUndef]]]
#   The addresses with ports as numbers.
#
# @example
#   discovery::tagged_addresses({ 'wan' => { 'address' => '192.0.2.7', 'port' => '443' } })
function discovery::tagged_addresses(Discovery::Tagged_addresses $addresses) >> Hash[String[1], Hash[String[1], NotUndef]] {
  Hash($addresses.map |$role, $address| {
      $port = $address['port'] ? {
        undef   => {},
        default => { 'port' => Integer($address['port']) },
      }
      [$role, { 'address' => $address['address'] } + $port]
  })
}
