# @summary Returns the directory in which a server keeps its automatic snapshots.
#
# @api private
#
# @param config
#   The agent's configuration.
#
# @return [Optional[String[1]]]
#   The directory; undef if the agent keeps no snapshots, as client agents do.
#
# @example
#   discovery::snapshots_dir({ 'server' => true, 'data_dir' => '/srv/data' }) # => '/srv/data-snapshots'
function discovery::snapshots_dir(Hash[String[1], Any] $config) >> Optional[String[1]] {
  $snapshots = $config.get('snapshots', {})
  if $config['server'] != true or $snapshots['every'] in [0, '0', '0s'] {
    undef
  } elsif 'directory' in $snapshots {
    $snapshots['directory']
  } elsif 'data_dir' in $config {
    "${config['data_dir'].regsubst('/+\z', '')}-snapshots"
  }
}
