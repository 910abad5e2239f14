---
discovery::nagios_plugins: /usr/lib64/nagios/plugins

discovery::forwarder::bind_options_file: /etc/named.conf
discovery::forwarding::bind_dir: /etc/named
discovery::forwarding::unbound_dir: /etc/unbound/conf.d
