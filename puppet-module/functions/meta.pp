# @summary Converts metadata to the form of the agent's files, in which every value is a string.
#
# @api private
#
# @param values
#   The values by name; undef values are left out.
#
# @return [Hash[String[1], String]]
#   The values as strings.
#
# @example
#   discovery::meta({ 'release' => 42, 'colour' => undef }) # => { 'release' => '42' }
function discovery::meta(Discovery::Meta $values) >> Hash[String[1], String] {
  $defined = $values.discovery::without_undef
  # The default format would write 8.2 as 8.200000.
  Hash($defined.map |$name, $value| { [$name, String($value, '%s')] })
}
