# @summary Blocked endpoints, networks that may write, and additional headers of the HTTP API.
type Discovery::Http_config = Struct[
  {
    Optional['allow_write_http_from'] => Array[Pattern[/\A\s*[0-9A-Fa-f.:]+(\/\d{1,3})?\s*\z/]],
    Optional['block_endpoints']       => Array[Pattern[/\A\/(v1?)?\z/, /\A\/v1\//]],
    Optional['max_header_bytes']      => Any,
    Optional['response_headers']      => Hash[String[1], String],
    Optional['translate_wan_addrs']   => Boolean,
    Optional['use_cache']             => Any,
  }
]
