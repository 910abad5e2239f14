# @summary Installs the agent's package, and manages the groups of its user.
#
# A package file is installed by apt, or on the RedHat family by rpm. They open the file only if another
# version is installed. The file keeps its name for all versions, so that old files do not
# accumulate.
#
# @api private
class discovery::install {
  $cache = '/var/cache/discovery'

  if $discovery::repository {
    if $discovery::install_method != 'package' {
      fail("discovery: 'repository' has no effect with install_method => '${discovery::install_method}': remove one of them")
    }
    contain discovery::repository
    Class['discovery::repository'] -> Package[$discovery::package_name]
  }

  case $discovery::install_method {
    'package': {
      package { $discovery::package_name:
        ensure => $discovery::package_ensure.lest || { 'installed' },
      }
    }
    'file': {
      $source = $discovery::package_source
      if $source =~ Undef {
        fail("discovery: install_method is 'file', but package_source is missing: set it to the URL or path of the package")
      }
      if $discovery::package_checksum =~ Undef {
        fail("discovery: install_method is 'file', but package_checksum is missing: set it to the SHA-256 digest of the package")
      }
      $version = discovery::package_version($source, $discovery::package_ensure)
      [$suffix, $provider] = $facts.get('os.family') ? {
        'RedHat' => ['rpm', 'rpm'],
        default  => ['deb', 'apt'],
      }
      $cached = "${cache}/${discovery::package_name}.${suffix}"
      file {
        default:
          owner => 'root',
          group => 'root',
          ;
        $cache:
          ensure => directory,
          mode   => '0755',
          ;
        $cached:
          ensure         => file,
          mode           => '0644',
          source         => $source,
          checksum       => 'sha256',
          checksum_value => $discovery::package_checksum.downcase,
          backup         => false,
          show_diff      => false,
          ;
      }
      -> package { $discovery::package_name:
        ensure   => $version,
        provider => $provider,
        source   => $cached,
      }
    }
    default: {}
  }

  if $discovery::extra_groups {
    unless $discovery::packaged {
      fail("discovery: extra_groups applies to the user that the package creates, but install_method is 'none': declare the user yourself")
    }
    # The package creates the user.
    user { 'discovery':
      groups     => $discovery::extra_groups,
      membership => inclusive,
      require    => Package[$discovery::package_name],
    }
  }
}
