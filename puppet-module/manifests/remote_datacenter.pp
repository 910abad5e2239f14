# @summary Connects this datacenter to another one.
#
# Declare it on all servers, in both datacenters. It takes effect without a restart, and removing it
# disconnects the two. A resource for the local datacenter is ignored, so all datacenters can share one list.
#
# @example Both datacenters have the same Puppet CA
#   class { 'discovery': server => true, bootstrap_expect => 1, datacenter => 'rome' }
#   discovery::remote_datacenter { 'paris':
#     servers => ['a.paris.example.lan', 'b.paris.example.lan', 'c.paris.example.lan'],
#   }
#
# @param ensure
#   Whether the local servers connect to the remote datacenter.
# @param servers
#   The remote servers, as `HOST` or `HOST:PORT`. The default port is 8300.
# @param ca
#   The CA certificates of the remote datacenter as PEM text, if it has a different CA. That CA is trusted only
#   for the remote servers.
# @param crl_file
#   A file with the revocation lists of the remote datacenter's CA.
# @param server_certnames
#   The certnames of the remote servers. Default: the hosts in `servers`.
# @param dial
#   Set it to `false` if connections can be opened only from the remote side.
# @param read_only
#   Set it to `false` to let clients in the remote datacenter write to this one. Default: they only read.
# @param tls
#   Set it to `false` if the remote servers have no certificates.
#
define discovery::remote_datacenter (
  Enum['present', 'absent']          $ensure           = 'present',
  Optional[Discovery::Host_list]     $servers          = undef,
  Optional[String[1]]                $ca               = undef,
  Optional[Discovery::Absolute_path] $crl_file         = undef,
  Optional[Array[String[1], 1]]      $server_certnames = undef,
  Optional[Boolean]                  $dial             = undef,
  Optional[Boolean]                  $read_only        = undef,
  Optional[Boolean]                  $tls              = undef,
) {
  include discovery

  $what = "discovery: Discovery::Remote_datacenter['${title}']"
  if $title !~ Discovery::Datacenter {
    fail("${what} has an invalid name: use the name that the remote servers have in their setting 'datacenter'")
  }

  if $ensure == 'absent' {
    $content = undef
  } elsif ! $discovery::may_be_server {
    discovery::warn("${what} has no effect on a client agent: declare it on the servers, or in discovery::datacenters in Hiera")
    $content = undef
  } else {
    if $servers =~ Discovery::Nothing {
      fail("${what} has no servers: set their addresses")
    }
    if $ca =~ NotUndef and $ca !~ /-----BEGIN CERTIFICATE-----/ {
      fail("${what} has no certificate in 'ca': use the text of that datacenter's ca.pem, such as file('profile/paris.pem')")
    }
    $ca_file = $ca.then |$text| {
      $path = "${discovery::config_dir}/puppet.d/datacenter_${title}.pem"
      file { $path:
        ensure  => if $discovery::ensure == 'present' { 'file' } else { 'absent' },
        owner   => $discovery::chosen['owner'],
        group   => $discovery::chosen['group'],
        mode    => $discovery::chosen['definition_mode'],
        content => $text,
        require => if $discovery::ensure == 'absent' { Class['discovery::removal'] },
        before  => Discovery::Definition["datacenter ${title}"],
      }
      $path
    }
    $converted = { 'name' => $title, 'servers' => [$servers].flatten, 'ca_file' => $ca_file }
    $settings = discovery::parameters() - ['ensure', 'ca'] + $converted.discovery::without_undef
    $content = discovery::json({ 'datacenters' => [$settings] })
  }

  discovery::definition { "datacenter ${title}":
    kind    => 'datacenter',
    id      => $title,
    content => $content,
  }
}
