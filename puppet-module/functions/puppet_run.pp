# @summary Converts the requirements of a check of the type `puppet` to the form of its definition file.
#
# @api private
#
# @param given
#   The requirements with the keys of the Puppet code.
#
# @return [Hash[String[1], String[1]]]
#   The requirements, with a unit for `max_age`.
#
# @example
#   discovery::puppet_run({ 'max_age' => 3600 }) # => { 'max_age' => '3600s' }
function discovery::puppet_run(Discovery::Puppet_run $given) >> Hash[String[1], String[1]] {
  $given + { 'max_age' => $given['max_age'].then |$age| { discovery::duration($age) } }.discovery::without_undef
}
