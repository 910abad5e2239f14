# @summary The discovery agent, and the service `puppet-agent`, which lists machines with successful Puppet runs.
#
# Hiera contains the parameters of the agent, such as `discovery::datacenter`.
#
# @param max_age
#   The maximum age of the last Puppet run, after which the service `puppet-agent` is critical.
# @param puppet_srv
#   Whether Puppet finds its servers by SRV records.
#   `server` in puppet.conf remains the fallback, so keep a name of your own DNS there.
class profile::discovery (
  String[1] $max_age    = '2h',
  Boolean   $puppet_srv = false,
) {
  include discovery

  if $puppet_srv {
    include discovery::forwarder
    include discovery::puppet_srv
  }

  # The check has its own service, because a check without service_id applies to the whole machine: one
  # bad commit would remove all services of all machines from DNS.
  discovery::service { 'puppet-agent':
    # A failed run on one machine must not hold up the reboots of all others.
    max_unavailable => '100%',
  }
  discovery::check { 'puppet':
    puppet     => { 'max_age' => $max_age },
    interval   => '10s',
    notes      => 'Puppet runs every 30 minutes',
    service_id => 'puppet-agent',
  }
}
