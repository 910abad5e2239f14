# @summary Returns the configuration for TLS with Puppet's certificates.
#
# The package keeps copies of this machine's certificate and key, of the certificates of the authority
# and of its revocation lists in one directory, and updates them with Puppet's. Every node has a
# certificate of Puppet, so a certificate alone does not identify a server: it must contain one of
# the certnames of the servers, by default that of this node and the host names in `retry_join`.
#
# @api private
#
# @param directory
#   The directory of the copies.
#
# @param certname
#   The certname of this node.
#
# @param config
#   The other keys of the configuration.
#
# @return [Hash[String[1], Any]]
#   The configuration with the TLS keys; the keys of `config` have priority.
#
# @example
#   discovery::puppet_tls('/etc/discovery/tls', 'a.example.test', { 'retry_join' => ['b.example.test'] })
function discovery::puppet_tls(
  String[1] $directory,
  String[1] $certname,
  Hash[String[1], Any] $config,
) >> Hash[String[1], Any] {
  if 'server_certnames' in $config {
    $servers = [$config['server_certnames']].flatten
  } else {
    $joined = [$config.get('retry_join', []), $config.get('start_join', [])].flatten.map |$address| {
      $address.regsubst(/:[0-9]+\z/, '')
    }
    $addresses = $joined.filter |$host| { $host =~ /\A[0-9.]+\z|:|\[/ }
    unless $addresses.empty {
      $remedy = 'use certnames in retry_join, or list the certnames of all servers in server_certnames'
      fail("discovery: tls is 'puppet', but retry_join has the address ${addresses[0]}, and certificates contain only names: ${remedy}")
    }
    $servers = ([$certname] + $joined).unique
  }
  $common = {
    'ca_file'         => "${directory}/ca.pem",
    'cert_file'       => "${directory}/cert.pem",
    'key_file'        => "${directory}/key.pem",
    'crl_file'        => "${directory}/crl.pem",
    'verify_incoming' => true,
    'verify_outgoing' => true,
  }
  $tls = { 'defaults' => $common, 'internal_rpc' => { 'verify_server_hostname' => true } }
  discovery::overlay([{ 'tls' => $tls }, $config, { 'server_certnames' => $servers }])
}
