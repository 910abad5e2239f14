# @summary Tells whether Puppet on a node finds its server only through the agent's DNS.
#
# @api private
#
# @param puppet
#   The fact `discovery_puppet`.
# @param config
#   The agent's configuration.
#
# @return [Optional[String[1]]]
#   The finding with its remedy; undef if Puppet has another name, or if its names are unknown.
#
# @example
#   discovery::puppet_dependency({ 'servers' => ['puppet.service.consul', 'puppet.example.lan'] }, {}) # => undef
function discovery::puppet_dependency(Hash[String[1], Any] $puppet, Hash[String[1], Any] $config) >> Optional[String[1]] {
  $domains = discovery::domains($config)
  $of_agent = Regexp("(?i)\\.(${domains.map |$domain| { String(Regexp($domain, true), '%s') }.join('|')})\\.?\\z")
  $hosts = $puppet.get('servers', [])
  # Without srv_domain, Puppet looks for the records in the domain of the machine.
  $other_records = $puppet.get('settings.use_srv_records') == 'true' and $puppet.get('settings.srv_domain', '') !~ $of_agent

  if ! $other_records and ! $hosts.empty and $hosts.all |$host| { $host =~ $of_agent } {
    $remedy = "set 'server_list = ${hosts.join(',')},HOST' in its puppet.conf, where HOST is a Puppet server's name in your own DNS"
    "Puppet on this node finds its server only through discovery: ${remedy}"
  }
}
