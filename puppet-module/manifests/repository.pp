# @summary Manages the repository of the agent's package in apt, or on the RedHat family in dnf.
#
# The key comes with the catalog, so the web server of the repository need not be trusted.
#
# @api private
class discovery::repository {
  $url = $discovery::repository['url'].regsubst(/\/\z/, '')
  $key = $discovery::repository['key'].strip
  $present = $discovery::ensure == 'present'
  $file = { 'ensure' => if $present { 'file' } else { 'absent' }, 'owner' => 'root', 'group' => 'root', 'mode' => '0644' }

  case $facts.get('os.family') {
    'Debian': {
      $source = '/etc/apt/sources.list.d/discovery.sources'
      # apt of Debian 11 reads a key only from a file of its own.
      if $facts.get('os.name') == 'Debian' and $facts.get('os.release.major') == '11' {
        $key_file = '/etc/apt/discovery.asc'
        file { $key_file:
          *       => $file,
          content => "${key}\n",
          before  => File[$source],
        }
        $signed_by = " ${key_file}"
      } else {
        # In a field of several lines, each begins with a blank, and an empty one is a dot.
        $signed_by = $key.split("\n").map |$line| { if $line.strip == '' { "\n ." } else { "\n ${line}" } }.join
      }
      file { $source:
        *       => $file,
        content => "Types: deb\nURIs: ${url}/apt\nSuites: stable\nComponents: main\nSigned-By:${signed_by}\n",
      }

      # The list is read whenever it lacks the wanted version. A refresh by the file would not be repeated after
      # a failure, and would miss new versions. Other sources are left alone, so that they cannot fail the run.
      $alone = "-o Dir::Etc::SourceList=${source} -o Dir::Etc::SourceParts=- -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache="
      $wanted = $discovery::package_ensure ? {
        /\A\d/  => " ${discovery::package_ensure} |",
        default => '|',
      }
      $name_in_shell = $discovery::package_name.regsubst(/'/, "'\\\\''", 'G')
      if $present {
        exec { 'discovery: apt reads the repository':
          command => "apt-get update --quiet --error-on=any --no-list-cleanup ${alone}",
          unless  => "apt-cache ${alone} madison '${name_in_shell}' | grep -qF '${wanted}'",
          path    => ['/usr/bin', '/bin'],
          require => File[$source],
        }
      }
    }
    'RedHat': {
      $key_file = '/etc/pki/rpm-gpg/RPM-GPG-KEY-discovery'
      $repo_file = '/etc/yum.repos.d/discovery.repo'
      $settings = {
        'baseurl'             => "${url}/rpm",
        'gpgkey'              => "file://${key_file}",
        'enabled'             => '1',
        'gpgcheck'            => '1',
        'repo_gpgcheck'       => '1',
        'metadata_expire'     => '5m',
        # Otherwise every command of dnf fails while the web server is down.
        'skip_if_unavailable' => '1',
      }
      file { $key_file:
        *       => $file,
        content => "${key}\n",
      }
      # Not every package of Puppet contains yumrepo_core, and both the server and the node need it.
      if defined('yumrepo') and $discovery::host['yumrepo'] != false {
        yumrepo { 'discovery':
          ensure  => $discovery::ensure,
          descr   => 'discovery',
          require => File[$key_file],
          *       => $settings,
        }
        # A purge of the directory keeps only declared files.
        -> file { $repo_file:
          * => $file,
        }
      } else {
        $lines = $settings.map |$setting, $value| { "${setting}=${value}\n" }
        file { $repo_file:
          *       => $file,
          content => "[discovery]\nname=discovery\n${lines.join}",
        }
      }
    }
    default: {
      fail("discovery: 'repository' supports the OS families Debian and RedHat, not ${facts.get('os.family')}: remove that parameter")
    }
  }
}
