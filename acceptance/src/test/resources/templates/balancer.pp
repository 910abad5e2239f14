# nginx, HAProxy, pgbouncer and nftables, each with a pool of the service web.
class role::balancer {
  include profile::discovery

  package { ['nginx', 'haproxy', 'pgbouncer', 'nftables']: }
  -> Discovery::Template <| |>
  -> file {
    '/etc/nginx/sites-available/default':
      content => @(NGINX),
        server { listen 8080; location / { proxy_pass http://web; } }
        server { listen 8082; root /etc/nginx/conf.d; index web.conf; }
        | NGINX
      ;
    '/etc/haproxy/haproxy.cfg':
      content => "defaults\n mode http\nfrontend in\n bind :8081\n default_backend web\n",
      ;
    '/etc/default/haproxy':
      content => "EXTRAOPTS='-f /etc/haproxy/web.cfg -f /etc/haproxy/all.cfg'\n",
      ;
    '/etc/pgbouncer/pgbouncer.ini':
      content => "%include /etc/pgbouncer/web.ini\n[pgbouncer]\nlisten_addr = 127.0.0.1\nauth_type = any\n",
      ;
    '/etc/nftables.conf':
      content => "table inet pool\ndelete table inet pool\ntable inet pool {\ninclude \"/etc/web.nft\"\n}\n",
      ;
  }
  ~> service { ['nginx', 'haproxy', 'pgbouncer']:
    ensure => running,
  }

  discovery::template {
    default:
      service => 'web',
      ;
    '/etc/nginx/conf.d/web.conf':
      format       => 'nginx_upstream',
      validate_cmd => ['nginx', '-t'],
      reload       => ['systemctl', 'reload', 'nginx'],
      ;
    '/etc/haproxy/web.cfg':
      format       => 'haproxy_backend',
      directives   => ['balance roundrobin'],
      validate_cmd => ['haproxy', '-c', '-f', '/etc/haproxy/haproxy.cfg', '-f', '%'],
      reload       => ['systemctl', 'reload', 'haproxy'],
      ;
    '/etc/pgbouncer/web.ini':
      format  => 'pgbouncer',
      options => 'user=app',
      group   => 'postgres',
      mode    => '0640',
      reload  => ['systemctl', 'reload', 'pgbouncer'],
      ;
    '/etc/web.nft':
      format       => 'nftables_set',
      validate_cmd => ['nft', '-c', '-f', '/etc/nftables.conf'],
      reload       => ['nft', '-f', '/etc/nftables.conf'],
      ;
  }

  discovery::template {
    default:
      services      => true,
      tags          => ['generated'],
      min_instances => 0,
      ;
    '/etc/nginx/conf.d/all.conf':
      format       => 'nginx_upstream',
      validate_cmd => ['nginx', '-t'],
      ;
    '/etc/haproxy/all.cfg':
      format       => 'haproxy_backend',
      validate_cmd => ['haproxy', '-c', '-f', '/etc/haproxy/haproxy.cfg', '-f', '/etc/haproxy/web.cfg', '-f', '%'],
      ;
    '/etc/all.nft':
      format    => 'nftables_set',
      pool_name => 'tagged',
      table     => 'inet own',
      reload    => ['nft', '-f', '/etc/all.nft'],
      ;
  }
}
