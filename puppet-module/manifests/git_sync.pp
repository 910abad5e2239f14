# @summary Writes the files of a Git branch to the KV store.
#
# Declare it on all servers; the leader fetches the branch. The resource takes effect without a restart. A commit is
# applied as a whole, and errors never delete a key. If the resource is removed, its keys stay.
#
# @example Hiera data, one key for each file
#   class { 'discovery': server => true, bootstrap_expect => 1 }
#   discovery::git_sync { 'hieradata':
#     source       => 'git@git.example.lan:puppet/hieradata.git',
#     branch       => 'production',
#     prefix       => 'hiera',
#     ssh_key_file => '/etc/discovery/hieradata.key',
#   }
#
# @param ensure
#   Whether the servers follow the branch.
# @param source
#   The URL of the repository: `ssh://`, `USER@HOST:PATH`, `https://`, `http://`, `git://` or `file://`.
# @param branch
#   The branch. Default: the default branch of the repository.
# @param prefix
#   The folder of the store that gets the keys; `/` is the whole store. Default: the title.
# @param path
#   The directory of the repository whose files are read. Default: its root.
# @param exclude
#   Files to skip, as `.gitignore` patterns. Names that begin with a dot are skipped, too.
# @param expand
#   Whether YAML, JSON and properties files become one key for each value, instead of one for the file.
# @param validate
#   Whether a commit with a malformed YAML, JSON or properties file is refused even if `expand` is false. Default: true.
# @param hiera
#   Whether a commit is refused if Hiera cannot read one of its documents. Default: true if `validate` is true
#   and the title or `prefix` contains `hiera`.
# @param interval
#   The time between two polls. Default: 60s.
# @param edits
#   Whether keys that were changed by hand are only reported, which is the default, or reverted.
# @param max_delete_percent
#   A commit that deletes more than this percentage of the keys waits for `discovery git accept`. Default: 20.
# @param ssh_key_file
#   The private key for SSH, without a passphrase. The agent's user must be able to read it.
# @param known_hosts_file
#   The host keys for SSH. Default: `/etc/ssh/ssh_known_hosts`, which the resource `sshkey` manages.
# @param username
#   The user for HTTP and HTTPS.
# @param password
#   The password or access token for `username`.
# @param webhook_secret
#   The secret, of at least 16 characters, with which the Git server may trigger a fetch.
#
define discovery::git_sync (
  Enum['present', 'absent']                      $ensure             = 'present',
  Optional[String[1]]                            $source             = undef,
  Optional[String[1]]                            $branch             = undef,
  Optional[String[1]]                            $prefix             = undef,
  Optional[String[1]]                            $path               = undef,
  Optional[Variant[String[1], Array[String[1]]]] $exclude            = undef,
  Optional[Boolean]                              $expand             = undef,
  Optional[Boolean]                              $validate           = undef,
  Optional[Boolean]                              $hiera              = undef,
  Optional[Discovery::Interval]                  $interval           = undef,
  Optional[Enum['report', 'revert']]             $edits              = undef,
  Optional[Discovery::Percent]                   $max_delete_percent = undef,
  Optional[Discovery::Absolute_path]             $ssh_key_file       = undef,
  Optional[Discovery::Absolute_path]             $known_hosts_file   = undef,
  Optional[String[1]]                            $username           = undef,
  Optional[Discovery::Text]                      $password           = undef,
  Optional[Discovery::Text]                      $webhook_secret     = undef,
) {
  include discovery

  $what = "discovery: Discovery::Git_sync['${title}']"
  if $title !~ /\A[A-Za-z0-9][A-Za-z0-9_.-]{0,63}\z/ {
    fail("${what} has an invalid name: use at most 64 letters, digits, -, _ and ., with a letter or digit first")
  }

  if $ensure == 'absent' {
    $content = undef
  } elsif ! $discovery::may_be_server {
    discovery::warn("${what} has no effect on a client agent: declare it on the servers, or in discovery::git_syncs in Hiera")
    $content = undef
  } else {
    if $source =~ Undef {
      fail("${what} has no source: set the URL of the repository")
    }
    $given = { 'password' => $password, 'webhook_secret' => $webhook_secret }.discovery::without_undef
    if ! $given.empty and $discovery::config_mode =~ /[4-7]\z/ {
      fail("${what} has a ${given.keys[0]}, and with config_mode ${discovery::config_mode} all users could read it: use 0640")
    }
    $secrets = Hash($given.map |$key, $value| { [$key, Sensitive($value.unwrap)] })
    # A query may have a token. The agent refuses a password in the URL, but only after Puppet has shown the change.
    $url = if $source =~ /\?|\Ahttps?:.*@|:\/\/.*:.*@/ { Sensitive($source) } else { $source }
    $settings = discovery::parameters() - ['ensure'] + {
      'name'     => $title,
      'source'   => $url,
      'interval' => $interval.then |$length| { discovery::duration($length) },
    }.discovery::without_undef
    $content = discovery::content({ 'git_sync' => [$settings + $secrets] })
  }

  discovery::definition { "git_sync ${title}":
    kind    => 'git_sync',
    id      => $title,
    content => $content,
  }
}
