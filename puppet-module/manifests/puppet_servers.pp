# @summary Declares the policies that let the Puppet servers do everything, and that reserve `x-puppet*` for them.
#
# A Puppet server is root on every machine anyway. Each one has a file of its own, which the purge of `puppet.d` leaves
# alone unless `puppet_servers` is set. So nothing changes back and forth if several of them compile this catalog.
#
# @api private
class discovery::puppet_servers {
  # With `puppet apply`, the compiler is this machine, which is a server and needs no policy.
  # A certname that Puppet takes from the host name is a binary string; sprintf makes it text.
  $compiler = [sprintf('%s', $settings::certname)].filter |$name| { $name =~ Discovery::Certname and $name != $discovery::certname }
  if $discovery::puppet_servers {
    $others = $discovery::puppet_servers
    # It gets its policy nevertheless: if its Hiera were denied, no catalog could correct the list.
    $compiler.filter |$name| { !($name in $others) }.each |$name| {
      discovery::warn("discovery: ${name} has compiled this catalog, but is not in puppet_servers: add it")
    }
  } else {
    # A short name, an address or the name of a service is an alias, which another machine might get as its certname.
    $suffixes = discovery::domains($discovery::config).map |$domain| { ".${domain}" }
    $others = [$facts.get('discovery_puppet.servers'), $facts.get('discovery_puppet.authority')].flatten.filter |$name| {
      $name =~ Discovery::Certname and $name =~ /\.[A-Za-z][\w-]*\z/ and ! $suffixes.any |$end| { $name[-$end.length, -1] == $end }
    }
  }

  $write = { '' => { 'policy' => 'write' } }
  $named = ['agent', 'event', 'key', 'node', 'query', 'service', 'session'].map |$resource| { ["${resource}_prefix", $write] }
  $everything = Hash($named) + { 'acl' => 'write', 'keyring' => 'write', 'operator' => 'write' }

  # Puppet takes catalogs from any host in these SRV records.
  discovery::policy { 'discovery-puppet-srv':
    description      => 'Only servers and Puppet servers offer catalogs',
    reserve_services => 'x-puppet*',
  }
  ($compiler + $others).map |$name| { $name.downcase }.unique.each |$name| {
    # A policy's name has no dots, and at most 128 characters.
    $readable = $name.regsubst(/\./, '_', 'G')[0, 80]
    discovery::policy { "${discovery::puppet_server_policy}${readable}-${name.sha256[0, 8]}":
      description      => 'A Puppet server may do everything',
      certnames        => $name,
      rules            => $everything,
      reserve_services => 'x-puppet*',
    }
  }
}
