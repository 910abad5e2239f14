# @summary Limits for one client: how many connections it may open, and how soon it must identify itself.
type Discovery::Limits = Struct[
  {
    Optional['http_max_conns_per_client'] => Variant[Discovery::Whole_number, Integer[-1, -1], Enum['-1']],
    Optional['https_handshake_timeout']   => Discovery::Duration,
    Optional['kv_max_value_size']         => Variant[Integer, Pattern[/\A-?\d+\z/]],
    Optional['request_limits']            => Any,
    Optional['rpc_client_timeout']        => Discovery::Duration,
    Optional['rpc_handshake_timeout']     => Discovery::Duration,
    Optional['rpc_max_burst']             => Variant[Integer, Pattern[/\A-?\d+\z/]],
    Optional['rpc_max_conns_per_client']  => Variant[Discovery::Whole_number, Integer[-1, -1], Enum['-1']],
    Optional['rpc_rate']                  => Variant[Numeric, Pattern[/\A-?\d+(\.\d+)?\z/]],
    Optional['txn_max_req_len']           => Variant[Integer, Pattern[/\A-?\d+\z/]],
  }
]
