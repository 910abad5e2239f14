# What the shop adds to the tutorial. A commit is the file `version`; a bad one has a typo.
class profile::web {
  $commit = file('/etc/puppet/code/environments/production/version')
  $return = if $commit =~ /^bad/ { 'retrun' } else { 'return' }

  package { 'nginx': ensure => installed }
  -> file { '/etc/nginx/sites-available/default':
    content => "server { listen 80; if (-f /srv/broken) { return 500; } ${return} 200 ${commit}; }\n",
  }
  # After a boot of the other machines, only Puppet starts the program.
  ~> service { 'nginx': ensure => running, enable => $trusted['hostname'] == 'web1' }

  $guard = { manages => Service['nginx'] } + lookup('shop::guard', Hash, first, {})
  discovery::service { 'web':
    port   => 80,
    checks => [{ http => 'http://localhost/', interval => '5s' }],
    *      => if $commit =~ /^unguarded/ { {} } else { $guard },
  }
  discovery::check { 'backup': ttl => '26h' }
}

node 'c.example.test' {
  # Without retries and checks of its own, so that every request to a stopped nginx fails.
  package { 'haproxy': ensure => installed }
  -> discovery::template { '/etc/haproxy/haproxy.cfg':
    service         => 'web',
    initial_content => "listen web\n bind :8080\n",
    content         => @(POOL),
      listen web
        bind :8080
        mode http
        retries 0
      {{#instances}}
        server {{node}} {{endpoint}}
      {{/instances}}
      | POOL
    validate_cmd    => ['haproxy', '-c', '-f', '%'],
    reload          => ['systemctl', 'reload', 'haproxy'],
  }
  -> service { 'haproxy': ensure => running, enable => true }
}

discovery::policy { 'clients': certnames => 'web*.example.test', write_keys => 'locks/', sessions => true }
