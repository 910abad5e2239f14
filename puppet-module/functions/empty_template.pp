# @summary Returns a file of that format without instances, which its consumer accepts.
#
# @api private
#
# @param format
#   The format; undef for a template of the user's own.
#
# @param pool
#   The name of the backend, upstream or set.
#
# @return [String]
#   The content.
#
# @example
#   discovery::empty_template('json', 'web') # => "[]\n"
function discovery::empty_template(Optional[Discovery::Template_format] $format, String $pool) >> String {
  $format ? {
    'haproxy_backend'       => "backend ${pool}\n",
    'nginx_upstream'        => "upstream ${pool} {\n  server 127.0.0.1:1 down;\n}\n",
    'pgbouncer'             => "[databases]\n",
    'nftables_set'          => [4, 6].map |$version| { "set ${pool}_v${version} {\n  type ipv${version}_addr\n}\n" }.join,
    /\A(json|prometheus)\z/ => "[]\n",
    default                 => '',
  }
}
