# What RecipesTest needs beside the manual's profile::db: replication, and a client with a password.
$password = 'first'

Discovery::Service { rolling => { wait => '4s', grace => '1s', timeout => '20s', min_healthy => '3s' } }

class profile::app {
  file { '/etc/app.pgpass':
    content => "*:*:*:app:${password}\n",
    owner   => 'discovery',
    mode    => '0600',
    require => Package['discovery'],
  }
  $login = 'host=db1.example.test dbname=postgres user=app passfile=/etc/app.pgpass'
  discovery::service { 'app':
    checks  => [{ args => ['/usr/bin/psql', '-w', '-c', 'select 1', $login], interval => '5s' }],
    manages => File['/etc/app.pgpass'],
  }
}

class { 'postgresql::globals': version => '17' }
include profile::db, profile::app

postgresql::server::config_entry { 'shared_buffers': value => '16MB' }
postgresql::server::pg_hba_rule { 'replicas and the test':
  type        => 'host',
  database    => 'replication,postgres',
  user        => 'postgres',
  address     => '0.0.0.0/0',
  auth_method => 'trust',
  order       => '000',
}
postgresql::server::pg_hba_rule { 'app':
  type        => 'host',
  database    => 'postgres',
  user        => 'app',
  address     => '0.0.0.0/0',
  auth_method => 'scram-sha-256',
}
if $facts['networking']['hostname'] == 'db1' {
  postgresql::server::role { 'app': password_hash => $password }
}
