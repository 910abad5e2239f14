# @summary Returns whether a configuration has its own certificates or TLS requirements.
#
# @api private
#
# @param config
#   The agent's configuration.
#
# @return [Boolean]
#   Whether any such key is set.
#
# @example
#   discovery::has_own_tls({ 'cert_file' => '/etc/ssl/agent.pem' }) # => true
#   discovery::has_own_tls({ 'verify_incoming' => false, 'tls_min_version' => 'TLSv1_3' }) # => false
function discovery::has_own_tls(Hash[String[1], Any] $config) >> Boolean {
  $config.any |$key, $value| {
    $key =~ /\A(tls|(ca|cert|key|crl)_file|ca_path|verify_.*)\z/ and $value !~ Discovery::Nothing
  }
}
