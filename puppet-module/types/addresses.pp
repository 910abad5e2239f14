# @summary The addresses of the agent's listeners, by listener.
type Discovery::Addresses = Hash[Enum['dns', 'grpc', 'grpc_tls', 'http', 'https', 'ui'], String[1]]
