# @summary Makes the machine's resolver forward the agent's domains, so that all programs can resolve service names.
#
# The class adds files to the configuration of dnsmasq, NetworkManager's dnsmasq, unbound, BIND or
# systemd-resolved, and restarts the resolver if they change. The resolver's own checker must accept a file
# first. The class installs no resolver and does not change `/etc/resolv.conf`. A check of the service
# `discovery-resolver` tests the result. A change after which the machine no longer resolves the agent's names or
# its Puppet server is undone; see `config_fallback` of the class `discovery`. For dnsmasq and unbound, the unit
# `discovery-servfail` makes lookups fail at once while the agent is stopped.
#
# @example A resolver that the same run installs
#   package { 'dnsmasq': }
#   class { 'discovery::forwarder':
#     resolver      => 'dnsmasq',
#     reverse_zones => ['10.in-addr.arpa'],
#     require       => Package['dnsmasq'],
#   }
#
# @param ensure
#   `absent` removes everything that the class has added; so does `ensure => absent` of the class `discovery`.
# @param resolver
#   The resolver to configure. Default: the one whose systemd unit is enabled or running when the Puppet run
#   starts.
# @param domains
#   The domains to forward. Default: `domain` and `alt_domain` of the agent.
# @param reverse_zones
#   The zones below `in-addr.arpa` or `ip6.arpa` to forward, too.
# @param self_test
#   Whether the agent tests the forwarding.
# @param self_test_interval
#   The time between two tests.
# @param bind_options_file
#   The file with BIND's `options` block; on the RedHat family the default is `/etc/named.conf`. The class adds
#   two `include` statements to it, because BIND has no directory for drop-in files. With `false`, add them
#   yourself: include `discovery.zones` at the top level or in a view, and `discovery.options` in `options`.
#   Both files are in `/etc/bind`, or on the RedHat family in `/etc/named`.
#
class discovery::forwarder (
  Enum['present', 'absent']                                                          $ensure             = 'present',
  Optional[Enum['bind', 'dnsmasq', 'networkmanager', 'systemd-resolved', 'unbound']] $resolver           = undef,
  Optional[Array[Discovery::Zone, 1]]                                                $domains            = undef,
  Array[Discovery::Zone]                                                             $reverse_zones      = [],
  Boolean                                                                            $self_test          = true,
  Discovery::Interval                                                                $self_test_interval = '30s',
  Variant[Boolean[false], Discovery::Quotable_path]                                  $bind_options_file  = '/etc/bind/named.conf.options',
) {
  include discovery

  $fact = $facts.get('discovery_resolvers', {})
  $present = $ensure == 'present' and $discovery::ensure == 'present'
  $chosen = if $present { $resolver.lest || { discovery::detect_resolver($fact) } }
  # A version that is not known yet gets the way that works on all of them.
  $systemd = Integer($fact.get('systemd', 246))
  $kind = $chosen ? {
    'systemd-resolved' => if $systemd >= 258 { 'resolved-delegate' } else { 'resolved-link' },
    default            => $chosen,
  }

  # The other resolvers notice a closed port. Only the package's unit is certain to be the one that runs the agent.
  $servfail = $kind in ['dnsmasq', 'networkmanager', 'unbound'] and $discovery::packaged and $discovery::service_name == 'discovery'

  # Also after a change of the resolver, and after an upgrade of systemd.
  $obsolete = $fact.get('forwarding', []) - [$kind, if $servfail { 'servfail' }]
  discovery::forwarding { $obsolete:
    ensure  => absent,
    require => if $discovery::ensure == 'absent' { $discovery::removal::permitted },
  }
  $service = 'discovery-resolver'
  discovery_forwarding_undo { $service:
    paths => ["${discovery::config_dir}/puppet.d/service_${service}.json"],
  }
  $tests = $kind and $self_test

  if $kind {
    [$host, $port] = discovery::dns_address($discovery::config)
    $served = discovery::domains($discovery::config)
    $forwarded = $domains.lest || { $served }.map |$domain| { $domain.downcase }
    if $port < 0 {
      fail('discovery: discovery::forwarder needs DNS, which ports.dns turns off: set a port, or remove the class')
    }
    ($forwarded - $served).each |$domain| {
      fail("discovery: discovery::forwarder has the domain ${domain}, which the agent does not serve: use ${served.join(' or ')}")
    }
    $reverse_zones.filter |$zone| { $zone !~ /\.(in-addr|ip6)\.arpa\z/ }.each |$zone| {
      fail("discovery: discovery::forwarder has the invalid reverse zone ${zone}: use a name such as 10.in-addr.arpa or d.f.ip6.arpa")
    }
    if $kind == 'resolved-link' and $systemd < 246 {
      fail("discovery: systemd-resolved ${systemd} cannot forward to a port: upgrade to systemd 246, or use another resolver")
    }

    $bind = if $kind == 'bind' { $fact['bind'].lest || { lookup('discovery::forwarding::bind_version') } }
    $old_bind = $bind and versioncmp($bind, '9.14') < 0
    if $old_bind and $fact['bind_validates'] != false {
      $remedy = 'install BIND 9.16 (the package bind9.16), or set dnssec-validation to no'
      discovery::warn("discovery: BIND ${bind} cannot exempt the agent's domains from DNSSEC validation, so they do not resolve: ${remedy}")
    }

    $files = discovery::forwarding_files($kind, ($forwarded + $reverse_zones).unique, $host, $port, $fact['unbound'], ! $old_bind)
    discovery::forwarding { $kind:
      files   => $files,
      require => Discovery::Forwarding[$obsolete],
    }

    if $servfail {
      discovery::forwarding { 'servfail':
        files => discovery::forwarding_files('servfail', [], $host, $port),
      }
    }

    if $tests {
      $tested = {
        'domain' => $forwarded[0],
        'file'   => $files.keys[0],
        'sha256' => sha256($files.values[0]),
        'unit'   => $chosen ? { 'bind' => 'named', 'networkmanager' => 'NetworkManager', default => $chosen },
      }
      # The check has its own service, because one without a service applies to all services of the machine.
      # Every machine has this service, so it must not make reboots wait. Older agents know the limit only as meta.
      discovery::service { $service:
        meta    => { 'max_unavailable' => '100%' },
        checks  => [{ 'id' => $service, 'resolver' => $tested, 'interval' => $self_test_interval }],
        require => Discovery::Forwarding[$kind],
      }
    }
  } elsif $present {
    discovery::warn('discovery: discovery::forwarder finds no resolver: install dnsmasq, unbound, BIND or systemd-resolved')
  }

  unless $tests {
    discovery::service { $service:
      ensure => absent,
    }
  }
}
