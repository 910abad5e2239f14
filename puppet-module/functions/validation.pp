# @summary Returns the attributes with which the agent's command validates a file before it is replaced.
#
# Puppet writes the new text to a temporary file and runs the command, which reports errors in it.
# The node looks for the command at that moment, so this works in the run that installs the package
# and with `--noop`. Only exit status 1 refuses the file: any other failure, such as that of a
# version that cannot check single files, accepts it. `discovery_validation` finds the files by this command.
#
# @api private
#
# @param wanted
#   Whether to validate the file.
#
# @param command
#   The path of the agent's command.
#
# @param kind
#   The type of the file.
#
# @return [Hash[String[1], String[1]]]
#   Attributes of a `file` resource.
#
# @example
#   discovery::validation(true, '/usr/bin/discovery', 'check')
function discovery::validation(
  Boolean $wanted,
  Discovery::Quotable_path $command,
  Enum['service', 'check', 'watch', 'policy', 'git_sync', 'notify', 'query', 'datacenter', 'template', 'external', 'configuration'] $kind,
) >> Hash[String[1], String[1]] {
  $missing = "/usr/bin/test ! -x '${command}'"
  # The class writes the whole configuration to one file, so no other file can resolve a contradiction
  # in it. A watch or policy is one part of the configuration.
  $as = $kind ? {
    'configuration'          => '--as-configuration --whole',
    Enum['service', 'check'] => '--as-definition',
    default                  => '--as-configuration',
  }
  $validate = "'${command}' validate ${as} '%'"
  $not_refused = '/usr/bin/test $? -ne 1'
  $wanted ? {
    true  => { 'validate_cmd' => "${missing} || ${validate} || ${not_refused}" },
    false => {},
  }
}
