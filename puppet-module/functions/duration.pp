# @summary Converts a duration to the form of the agent's files, with a unit.
#
# @api private
#
# @param length
#   The duration; a number without a unit is in seconds.
#
# @return [String[1]]
#   The duration with a unit.
#
# @example
#   discovery::duration('60')   # => '60s'
#   discovery::duration('1m30s') # => '1m30s'
function discovery::duration(Discovery::Duration $length) >> String[1] {
  $length ? {
    Numeric      => "${length}s",
    /\A[\d.]+\z/ => "${length}s",
    default      => $length,
  }
}
