# Three services as a shop declares them. CommitsTest makes its commits by replacing texts in this file.
$rolling = { wait => '4s', grace => '2s', timeout => '8s', min_healthy => '3s' }

class profile::web {
  $port = 8080
  class { 'apache':
    default_vhost  => false,
    default_mods   => false,
    mpm_module     => 'event',
    service_ensure => 'running',
  }
  apache::vhost { 'site':
    port            => $port,
    docroot         => '/var/www/site',
    custom_fragment => 'Include /etc/webapp.conf',
  }
  file { '/var/www/site/index.html':
    content => "hello\n",
    mode    => '0644',
  }
  package { 'webapp':
    ensure   => latest,
    provider => dpkg,
    source   => '/srv/webapp_1.deb',
    before   => Class['apache::service'],
  }
  discovery::service { 'web':
    port    => $port,
    checks  => [{ http => "http://localhost:${port}/index.html", interval => '2s' }],
    manages => Service['httpd'],
    rolling => $rolling,
  }
}

class profile::balancer {
  include haproxy
  haproxy::frontend { 'front':
    bind    => { ':9000' => [] },
    mode    => 'http',
    options => { 'http-request' => 'return status 200' },
  }
  file { '/etc/systemd/system/haproxy.service.d/site.conf':
    content => "[Service]\nRestart=no\n",
    notify  => Service['haproxy'],
  }
  discovery::service { 'balancer':
    port    => 9000,
    checks  => [{ http => 'http://localhost:9000/', interval => '2s' }],
    manages => Service['haproxy'],
    rolling => $rolling + {},
  }
}

class profile::db {
  class { 'postgresql::globals': version => '17' }
  class { 'postgresql::server': listen_addresses => '*' }
  postgresql::server::pg_hba_rule { 'clients':
    type        => 'host',
    database    => 'all',
    user        => 'all',
    address     => '0.0.0.0/0',
    auth_method => 'trust',
    order       => '000',
  }
  discovery::service { 'db':
    port    => 5432,
    checks  => [{ args => ['/usr/lib/postgresql/17/bin/psql', '-w', '-h127.0.0.1', '-Upostgres', '-c', 'select 1'], interval => '2s' }],
    manages => Service['postgresqld_instance_main'],
    rolling => $rolling,
  }
}

include profile::web, profile::balancer, profile::db
