# @summary Lets Puppet agents find their server by SRV records: the nearest healthy one, in any datacenter.
#
# Include it on all machines, and set `server => true` on the Puppet servers.
#
# * A Puppet server registers the service `x-puppet`, but only under a name that its certificate covers.
#   Otherwise its catalog fails, before any agent is sent to it.
# * The servers of discovery declare the query `x-puppet`, which merges the datacenters by distance.
# * Every machine gets `use_srv_records` and `srv_domain` in `puppet.conf`. Its resolver must forward the
#   domain, see `discovery::forwarder`. Without an answer, Puppet uses `server_list` or `server` as before.
#   Keep a name of your own DNS there, so that Puppet can repair discovery; the class warns if there is none.
#   With an answer, Puppet ignores `--server`, unless it also gets `--no-use_srv_records`.
#
# `x-puppet*` is reserved for the Puppet servers that the class `discovery` knows; see its parameter `puppet_servers`.
#
# @example Any machine
#   include discovery::puppet_srv
#
# @example A Puppet server
#   class { 'discovery::puppet_srv': server => true }
#
# @param ensure
#   `absent` removes the services, the queries and the two settings.
# @param server
#   Whether this machine is a Puppet server.
# @param hostname
#   The name under which agents connect to this Puppet server; all of them must be able to resolve it.
#   Default: its certname.
# @param port
#   The port of this Puppet server.
# @param check_interval
#   The time between two checks of this Puppet server.
# @param datacenters
#   The other datacenters whose Puppet servers are used, in this order. Default: all, the nearest first.
# @param configure_agent
#   Whether the class changes `puppet.conf`.
# @param ca_server
#   The host name of the Puppet CA. It is written to `puppet.conf`, for the agent's revocation lists and for
#   Puppet while there are no SRV records. Default: the CA that the machine uses now.
# @param ca
#   Whether this Puppet server is the CA, and also registers `x-puppet-ca`. Without that service, Puppet sends
#   certificate requests to any of the Puppet servers. Default: whether `ca_server` is its `hostname`.
#
class discovery::puppet_srv (
  Enum['present', 'absent']    $ensure          = 'present',
  Boolean                      $server          = false,
  Optional[Discovery::Zone]    $hostname        = undef,
  Discovery::Positive_short    $port            = 8140,
  Discovery::Interval          $check_interval  = '10s',
  Array[Discovery::Datacenter] $datacenters     = [],
  Boolean                      $configure_agent = true,
  Optional[Discovery::Zone]    $ca_server       = undef,
  Optional[Boolean]            $ca              = undef,
) {
  include discovery

  $present = $ensure == 'present' and $discovery::ensure == 'present'
  # Puppet looks up _x-puppet._tcp.SRV_DOMAIN, and for certificates first _x-puppet-ca._tcp.SRV_DOMAIN.
  $services = ['x-puppet', 'x-puppet-ca']
  $domain = $discovery::config.get('domain', 'discovery').regsubst(/\A\.+|\.+\z/, '', 'G').downcase
  $srv_domain = "query.${domain}"
  $fact = $facts.get('discovery_puppet', {})
  $authority = $ca_server.lest || { $fact['authority'] }

  if $present {
    discovery::puppet_dependency($fact - 'settings', $discovery::config).then |$dependency| {
      discovery::warn("discovery: the SRV records of discovery::puppet_srv have no fallback. ${dependency}")
    }
  }

  if $server and $present {
    $certname = $trusted['certname'].lest || { $facts['networking']['fqdn'] }
    $host = $hostname.lest || { $certname }.downcase
    $covered = $fact.get('names', [$certname])
    unless $host in $covered or $host.regsubst(/\A[^.]+\./, '*.') in $covered {
      fail(@("END"/L))
        discovery: agents would refuse this Puppet server as ${host}, because its certificate covers only \
        ${covered.join(', ')}: set discovery::puppet_srv::hostname to one of these, or issue a certificate \
        with ${host} in dns_alt_names
        |-END
    }
    $is_ca = $ca.lest || { $authority == $host }
    $offered = if $is_ca { $services } else { ['x-puppet'] }
    # The check connects to localhost, a name that the certificate need not cover.
    discovery::service { $offered:
      address => $host,
      port    => $port,
      checks  => [
        {
          'http'            => "https://localhost:${port}/status/v1/simple",
          'tls_skip_verify' => true,
          'interval'        => $check_interval,
        },
      ],
    }
  } else {
    $offered = []
  }
  discovery::service { $services - $offered:
    ensure => absent,
  }

  if $discovery::may_be_server {
    discovery::query { $services:
      ensure      => $ensure,
      datacenters => $datacenters,
      merge       => true,
    }
  }

  # The fact tells what must change, so a usual run starts no second Puppet.
  $current = $fact.get('settings', {})
  $wanted = if $present {
    {
      'ca_server'       => $authority,
      'srv_domain'      => $srv_domain,
      'use_srv_records' => 'true',
    }.filter |$_setting, $value| { $value }
  } elsif $current['srv_domain'] == $srv_domain {
    { 'use_srv_records' => undef, 'srv_domain' => undef }
  } else {
    {}
  }
  if $configure_agent and $fact['config'] {
    $changes = $wanted.filter |$setting, $value| { $current[$setting] != $value }
    $first = if $discovery::ensure == 'absent' { $discovery::removal::permitted } else { [] }
    $changes.keys.reduce($first) |$earlier, $setting| {
      $verb = $changes[$setting] ? { undef => ['delete', $setting], default => ['set', $setting, $changes[$setting]] }
      exec { "discovery: ${setting} in puppet.conf":
        command => ['puppet', 'config'] + $verb + ['--section', 'agent', '--config', $fact['config']],
        path    => ['/opt/puppetlabs/bin', '/usr/local/bin', '/usr/bin', '/bin'],
        require => $earlier,
      }
      [Exec["discovery: ${setting} in puppet.conf"]]
    }
  }
}
