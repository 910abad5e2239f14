---
discovery::nagios_plugins: /usr/lib/nagios/plugins

# The fact discovery_resolvers looks for the files of discovery::forwarder in the same directories.
discovery::forwarding::bind_dir: /etc/bind
discovery::forwarding::unbound_dir: /etc/unbound/unbound.conf.d

# The version that counts until BIND is installed.
discovery::forwarding::bind_version: '9.16'
