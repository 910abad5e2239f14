# @summary Returns whether the server that compiles the catalog has the report processor `discovery_expected`.
#
# @api private
#
# @return [Boolean]
#   Whether the reports of the node must list its services.
#
# @example
#   discovery::reports_services() # => false
function discovery::reports_services() >> Boolean {
  'discovery_expected' in $settings::reports.strip.split(/\s*,\s*/)
}
