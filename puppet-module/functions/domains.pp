# @summary Returns the DNS domains that the agent answers.
#
# @api private
#
# @param config
#   The agent's configuration.
#
# @return [Array[String[1]]]
#   In lower case, and without dots at their ends.
#
# @example
#   discovery::domains({ 'domain' => 'Site.' }) # => ['site', 'consul']
function discovery::domains(Hash[String[1], Any] $config) >> Array[String[1]] {
  $given = [$config.get('domain', 'discovery'), $config.get('alt_domain', 'consul')]
  $given.map |$domain| { $domain.regsubst(/\A\.+|\.+\z/, '', 'G').downcase } - ['']
}
