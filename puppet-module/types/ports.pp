# @summary The ports that the agent listens on, by listener.
type Discovery::Ports = Hash[
  Enum[
    'dns',
    'expose_max_port',
    'expose_min_port',
    'grpc',
    'grpc_tls',
    'http',
    'https',
    'proxy_max_port',
    'proxy_min_port',
    'serf_lan',
    'serf_wan',
    'server',
    'sidecar_max_port',
    'sidecar_min_port',
    'ui',
  ],
  Discovery::Listen_port,
]
