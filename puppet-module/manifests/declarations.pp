# @summary Declares the definitions that are given as parameters of the class `discovery`.
#
# @api private
class discovery::declarations {
  if $discovery::notifications and $discovery::may_be_server {
    $mode = $discovery::config_mode
    if $mode =~ /[4-7]\z/ {
      fail("discovery: notifications may contain secrets, and with config_mode ${mode} all users could read them: use 0640")
    }
    discovery::definition { 'notify settings':
      kind    => 'notify',
      id      => 'settings',
      content => discovery::content(Sensitive({ 'notify' => $discovery::notifications })),
    }
  }

  # Since Puppet 8 a report omits unchanged resources, but not skipped ones. So the report processor
  # discovery_expected reads resources that do nothing and are never scheduled: this one, and one for each service.
  if $discovery::reports_services {
    schedule { 'discovery: services':
      period   => never,
      schedule => 'discovery: services',
    }
  }

  $own = { 'service' => $discovery::services, 'check' => $discovery::checks, 'watch' => $discovery::watches }
  $declared = $discovery::consul_data ? {
    true    => Hash(discovery::consul_definitions().map |$kind, $resources| { [$kind, $resources + $own[$kind]] }),
    default => $own,
  }
  $of_servers = $discovery::may_be_server ? {
    true    => { 'policy' => $discovery::policies, 'git_sync' => $discovery::git_syncs, 'remote_datacenter' => $discovery::datacenters },
    default => {},
  }
  ($declared + $of_servers).each |$kind, $resources| {
    $resources.each |$title, $parameters| {
      Resource["discovery::${kind}"] { $title:
        * => $parameters,
      }
    }
  }
}
