# @summary Returns the defaults of owners, modes and managed resources for an installation method.
#
# @api private
#
# @param packaged
#   Whether Puppet installs the package.
#
# @param data_dir
#   The directory of the agent's state, if it is configured.
#
# @param owner
#   The value of `config_owner`, if it is set.
#
# @param group
#   The value of `group`, if it is set.
#
# @return [Hash[String[1], Any]]
#   The defaults by name.
#
# @example
#   discovery::install_defaults(true, '/srv/discovery', undef, undef)['manage_data_dir'] # => true
function discovery::install_defaults(
  Boolean                            $packaged,
  Optional[Discovery::Absolute_path] $data_dir,
  Optional[String[1]]                $owner,
  Optional[String[1]]                $group,
) >> Hash[String[1], Any] {
  $packaged ? {
    true  => {
      'owner'           => 'root',
      'group'           => 'discovery',
      'definition_mode' => '0640',
      'directory_mode'  => '0750',
      'data_owner'      => 'discovery',
      'data_group'      => 'discovery',
      'manage_data_dir' => $data_dir !~ Variant[Undef, Pattern[/\A\/var\/lib\/discovery\z/]],
      'manage_service'  => true,
    },
    false => {
      'definition_mode' => '0644',
      'directory_mode'  => '0755',
      'data_owner'      => $owner,
      'data_group'      => $group,
      'manage_data_dir' => false,
      'manage_service'  => false,
    },
  }
}
