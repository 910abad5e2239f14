# @summary Returns valid content without any instances for a template format.
#
# @api private
#
# @param format
#   The format; undef for a template of the user's own.
#
# @param pool
#   The name of the backend, upstream or set; undef for one of each service.
#
# @param directives
#   Its first lines.
#
# @param table
#   The table of the set, unless the file is included in it.
#
# @return [String]
#   The content.
#
# @example
#   discovery::empty_template('json', 'web') # => "[]\n"
function discovery::empty_template(
  Optional[Discovery::Template_format] $format,
  Optional[String]                     $pool,
  Optional[Array[String]]              $directives = undef,
  Optional[String]                     $table      = undef,
) >> String {
  $end = if $format == 'nginx_upstream' { ";\n" } else { "\n" }
  $lines = $directives.lest || { [] }.map |$each| { "  ${each}${end}" }.join
  $sets = [4, 6].map |$version| { "set ${pool}_v${version} {\n  type ipv${version}_addr\n}\n" }.join
  $format ? {
    'haproxy_backend'       => if $pool { "backend ${pool}\n${lines}" } else { '' },
    'nginx_upstream'        => if $pool { "upstream ${pool} {\n${lines}  server 127.0.0.1:1 down;\n}\n" } else { '' },
    'pgbouncer'             => "[databases]\n",
    'nftables_set'          => if $table { "table ${table} {\n${sets}}\n" } else { $sets },
    'hosts'                 => $lines,
    /\A(json|prometheus)\z/ => "[]\n",
    default                 => '',
  }
}
