# @summary Converts the checks inside a service of puppet-consul.
#
# @api private
#
# @param service
#   The parameters of a service, or its `service_config_hash`.
#
# @return [Hash]
#   The same, with `check` and `checks` as `Discovery::Check_definition` spells them.
#
# @example
#   discovery::consul_checks({ 'check' => { 'TTL' => '1m' } }) # => { 'check' => { 'ttl' => '1m' } }
function discovery::consul_checks(Hash $service) >> Hash {
  Hash($service.map |$key, $value| {
      if $key in ['check', 'checks'] and $value =~ Variant[Hash, Array[Hash]] {
        # Consul ignores the id of a service in the service's own checks.
        $checks = [$value].flatten.map |$check| {
          discovery::consul_check(discovery::respell($check, Discovery::Check_definition)).filter |$name, $_value| {
            $name.downcase !~ /\Aservice_?id\z/
          }
        }
        [$key, if $value =~ Hash { $checks[0] } else { $checks }]
      } else {
        [$key, $value]
      }
  })
}
