# @summary Looks up the configuration of puppet-consul in Hiera.
#
# The files that Consul's agent writes are left out, so that both agents can run on one node.
#
# @api private
#
# @return [Variant[Hash[String[1], Any], Sensitive[Hash[String[1], Any]]]]
#   `consul::config_hash` over `consul::config_defaults`; `Sensitive` if the former is.
#
# @example Without such data in Hiera
#   discovery::consul_config() # => {}
function discovery::consul_config() >> Variant[Hash[String[1], Any], Sensitive[Hash[String[1], Any]]] {
  $given = lookup('consul::config_hash', Variant[Hash, Sensitive[Hash]], undef, {})
  $config = discovery::overlay([lookup('consul::config_defaults', Hash, undef, {}), $given.unwrap]) - ['data_dir', 'pid_file']
  $given ? {
    Sensitive => Sensitive($config),
    default   => $config,
  }
}
