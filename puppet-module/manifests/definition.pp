# @summary Manages one file in `puppet.d`.
#
# @param kind
#   The type of the definition.
# @param id
#   The id of the service or check, or the title of the watch, policy or query. The file is named after it.
# @param content
#   The text of the file; undef removes the file. A Sensitive text is written with the mode of the
#   agent's configuration, and logs, reports and diffs do not show it.
#
# @api private
define discovery::definition (
  Enum['service', 'check', 'watch', 'policy', 'git_sync', 'notify', 'query', 'datacenter', 'template', 'external'] $kind,
  Discovery::Id                                                                                                    $id,
  Optional[Variant[String, Sensitive[String], Sensitive[Deferred]]]                                                $content = undef,
) {
  $escaped_id = discovery::file_name($id)
  $path = "${discovery::config_dir}/puppet.d/${kind}_${escaped_id}.json"

  if $discovery::ensure == 'absent' {
    # A server that may not leave keeps its definitions.
    file { $path:
      ensure  => absent,
      require => Class['discovery::removal'],
    }
  } elsif $content =~ Undef {
    file { $path:
      ensure => absent,
    }
  } else {
    $mode = $content ? {
      Sensitive => $discovery::config_mode,
      default   => $discovery::chosen['definition_mode'],
    }
    $validation = case $kind {
      'service', 'check': { $discovery::definition_validation }
      default:            { discovery::validation($discovery::validate, $discovery::command, $kind) }
    }
    # The report processor discovery_expected finds the services by this tag if a report has all resources.
    tag("discovery_${kind}")
    file { $path:
      ensure    => file,
      owner     => $discovery::chosen['owner'],
      group     => $discovery::chosen['group'],
      mode      => $mode,
      content   => $content,
      show_diff => $content !~ Sensitive,
      *         => $validation,
    }
    # For the report processor discovery_expected; see discovery::declarations.
    if $kind == 'service' and $discovery::reports_services {
      schedule { "discovery: service ${id}":
        schedule => 'discovery: services',
      }
    }
  }
}
