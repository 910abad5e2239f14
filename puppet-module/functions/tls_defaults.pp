# @summary Adds the keys with which agents negotiate TLS and servers fetch Puppet's revocation lists.
#
# @api private
#
# @param directory
#   The directory of the copies of Puppet's certificates.
#
# @param config
#   The other keys of the configuration, which have priority.
#
# @param negotiate
#   Whether the agent uses TLS with every agent that has a certificate, too.
#
# @param crl_url
#   The URLs of the revocation lists, which servers and agents with HTTPS get; undef or false for none.
#
# @return [Hash[String[1], Any]]
#   The configuration.
#
# @example
#   discovery::tls_defaults('/etc/discovery/tls', {}, true, undef)['tls']['internal_rpc'] # => { 'negotiate' => true }
function discovery::tls_defaults(
  String[1]                                                   $directory,
  Hash[String[1], Any]                                        $config,
  Boolean                                                     $negotiate,
  Variant[Undef, Boolean[false], String[1], Array[String[1]]] $crl_url,
) >> Hash[String[1], Any] {
  $files = Hash(['ca', 'cert', 'key', 'crl'].map |$file| { ["${file}_file", "${directory}/${file}.pem"] })
  $tls = if $negotiate { { 'defaults' => $files, 'internal_rpc' => { 'negotiate' => true } } }
  $revocation = if $crl_url and ($config['server'] or String($config.get('ports.https', -1)) != '-1') { $crl_url }
  discovery::overlay([{ 'tls' => $tls, 'crl_url' => $revocation }.discovery::without_undef, $config])
}
