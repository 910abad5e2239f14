# nginx behind a firewall. OutagesTest makes its commits by replacing texts in this file.
$rolling = { wait => '4s', grace => '1s', timeout => '10s', min_healthy => '3s' }
$peer = { 'site1' => 'site2', 'site2' => 'site3', 'site3' => 'site1' }[$facts['networking']['hostname']]

class profile::firewall {
  package { 'nftables': }
  -> file { '/etc/site.nft':
    content => @(RULES),
      table inet site
      flush table inet site
      table inet site {
        chain input {
          type filter hook input priority 0
          iif lo accept
          tcp dport 23 drop
        }
      }
      | RULES
  }
  ~> exec { '/usr/sbin/nft -f /etc/site.nft': refreshonly => true }
}

class profile::web {
  package { 'nginx': }
  -> file { '/etc/nginx/sites-available/default':
    content => @("SITE"),
      server { listen 80; return 200 hello; }
      server { listen 81; return 200 admin; }
      | SITE
  }
  ~> service { 'nginx': ensure => running }

  # The budget would let all machines fail at once.
  discovery::service { 'web':
    port            => 80,
    checks          => [{ http => 'http://127.0.0.1/', interval => '2s' }],
    manages         => Service['nginx'],
    max_unavailable => 3,
    rolling         => $rolling + {},
  }
}

class profile::admin {
  discovery::service { 'admin':
    port   => 81,
    checks => [{ http => 'http://127.0.0.1:81/', interval => '2s' }],
  }
}

include profile::firewall, profile::admin
include profile::web
