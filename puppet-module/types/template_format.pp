# @summary A format of `discovery::template`.
type Discovery::Template_format = Enum[
  'haproxy_backend', 'nginx_upstream', 'pgbouncer', 'nftables_set', 'hosts', 'json', 'prometheus'
]
