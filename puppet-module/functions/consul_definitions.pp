# @summary Looks up the services, checks and watches of puppet-consul in Hiera.
#
# This module refuses a parameter that has no meaning for a check or a watch. puppet-consul or Consul
# ignores it, so existing data may have one, and it is left out here.
#
# @api private
#
# @return [Hash[Enum['service', 'check', 'watch'], Hash[String[1], Hash]]]
#   The parameters of `discovery::service`, `discovery::check` and `discovery::watch` by title.
#
# @example Without such data in Hiera
#   discovery::consul_definitions()['service'] # => {}
function discovery::consul_definitions() >> Hash[Enum['service', 'check', 'watch'], Hash[String[1], Hash]] {
  # A title without parameters is undef in YAML.
  [$services, $checks, $watches] = ['services', 'checks', 'watches'].map |$key| {
    Hash(lookup("consul::${key}", Hash, undef, {}).map |$title, $parameters| { [String($title), $parameters.lest || { {} }] })
  }

  $of_watch_type = {
    'key'       => ['key'],
    'keyprefix' => ['keyprefix'],
    'service'   => ['service', 'service_tag', 'passingonly'],
    'checks'    => ['service', 'state'],
    'event'     => ['event_name'],
  }

  return({
    'service' => Hash($services.map |$title, $service| {
        $more = discovery::respell($service.get('service_config_hash', {}), Discovery::Service_definition)
        [$title, discovery::consul_checks($service) + { 'service_config_hash' => discovery::consul_checks($more) }]
    }),
    'check'   => Hash($checks.map |$title, $check| { [$title, discovery::consul_check($check)] }),
    'watch'   => Hash($watches.map |$title, $watch| {
        [$title, $watch - ($of_watch_type.values.flatten - $of_watch_type[$watch['type']].lest || { [] })]
    }),
  })
}
