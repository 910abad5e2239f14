# Uses each resource type and each client of the agent that the modules have in the version $facts['version'].

class { 'discovery': retry_join => ['server.example.lan'] }
discovery::service { 'db': port => 5432, checks => [{ 'tcp' => '127.0.0.1:5432', 'interval' => '10s' }] }
notify { 'hiera': message => lookup('greeting') }
notify { 'endpoints': message => discovery::endpoints('db', { 'port' => $facts['port'], 'timeout' => 30 })[0]['port'] }

service { 'nginx': }
discovery::service { 'web': port => 80, manages => Service['nginx'] }
discovery::template { '/etc/pool.json': service => 'db', format => 'json' }
discovery_key_value { 'shop/port': value => 80 }

discovery::service { 'shop': port => 81, rolling => { 'whole_run' => true } }

class { 'discovery::forwarder': resolver => 'dnsmasq' }

discovery::check { 'db_ready': ttl => '1m', service_id => 'db' }
