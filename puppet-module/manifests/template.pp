# @summary Declares a file that is kept up to date from the catalog of services, such as the pool of a load balancer.
#
# A new or changed template is rendered during the Puppet run, without instances if the catalog has none yet. From then on,
# the agent's helper writes the file.
#
# @example An upstream of nginx
#   discovery::template { '/etc/nginx/conf.d/web.conf':
#     format       => 'nginx_upstream',
#     service      => 'web',
#     validate_cmd => ['nginx', '-t'],
#     reload       => ['systemctl', 'reload', 'nginx'],
#   }
#
# @example A template of your own
#   discovery::template { '/etc/app/peers':
#     content => "{{#peers}}{{endpoint}}\n{{/peers}}",
#     data    => { 'peers' => { 'service' => 'app', 'tags' => ['blue'] } },
#   }
#
# @param ensure
#   Whether the file exists.
# @param path
#   The file. Its directory must exist, and the path must have no symbolic link.
# @param format
#   A built-in format, instead of your own template in `content`.
# @param content
#   A Mustache template, instead of `format`.
# @param service
#   The service whose instances the file lists. In `content`, they are available as `instances`.
# @param query
#   A prepared query, instead of `service`.
# @param failover
#   Whether the prepared query may fail over to other datacenters. Default: false.
# @param services
#   Whether to list every service that has the `tags`, instead of one `service`. In `content`, the list is
#   available as `services`.
# @param tags
#   The tags that an instance must have. `!TAG` excludes the instances with that tag.
# @param filter
#   A filter as for `/v1/health/service`.
# @param datacenter
#   The datacenter of the instances, or `*` for all. Default: that of the agent.
# @param healthy
#   Whether only healthy instances count. Default: true, except for `nftables_set`, `hosts` and `prometheus`.
# @param include_absent
#   Whether all instances count, also those whose machines are shut down. Default: false.
# @param min_instances
#   The minimum number of instances; below it, the file keeps its last content. Default: 1.
# @param data
#   Further data for `content`, as a hash of variable names and their sources. Each source is a hash with one of
#   `service`, `services`, `query`, `nodes`, `key` and `prefix`, plus its options.
# @param escape
#   How values are escaped when they are inserted into `content`. Default: not at all; the file keeps its last content
#   if a value has a space, a quote or a similar sign.
# @param pool_name
#   The name of the backend, upstream, database or set. Default: the service name, with special characters
#   replaced by `_`. With `services`, it is the prefix of each pool's name (default: `svc-`), except for
#   `nftables_set`, which requires it as the name of the set.
# @param table
#   For `nftables_set`, the family and name of the table, such as `inet filter`. If it is set, `nft -f FILE`
#   replaces the elements of the sets.
# @param options
#   Text to append to each server line, or to pgbouncer's database entry.
# @param directives
#   The first lines of the backend, upstream or hosts file.
# @param initial_content
#   The content of the file until it is first rendered. Default: the `format` without instances, or an empty
#   file if `content` is set.
# @param owner
#   The owner of the file.
# @param group
#   The group of the file.
# @param mode
#   The mode of the file. Default: `0640` if the template reads keys, or if `content` or `options` is Sensitive or
#   Deferred; otherwise `0644`.
# @param validate_cmd
#   A command that must accept the new content before it replaces the file. The argument `%` stands for the new
#   file. Without that argument, the command sees the new content at `path`.
# @param reload
#   A command that runs after the file has changed.
# @param interval
#   The shortest time between two reloads. Default: 3s.
#
define discovery::template (
  Enum['present', 'absent']                $ensure          = 'present',
  Discovery::Absolute_path                 $path            = $title,
  Optional[Discovery::Template_format]     $format          = undef,
  Optional[Discovery::Secret_string]       $content         = undef,
  Optional[Discovery::Id]                  $service         = undef,
  Optional[Discovery::Id]                  $query           = undef,
  Optional[Boolean]                        $failover        = undef,
  Boolean                                  $services        = false,
  Optional[Array[Discovery::Tag, 0, 256]]  $tags            = undef,
  Optional[String[1]]                      $filter          = undef,
  Optional[Discovery::Id]                  $datacenter      = undef,
  Optional[Boolean]                        $healthy         = undef,
  Optional[Boolean]                        $include_absent  = undef,
  Optional[Discovery::Whole_number]        $min_instances   = undef,
  Optional[Hash[Pattern[/\A\w+\z/], Hash]] $data            = undef,
  Optional[Enum['word', 'json', 'none']]   $escape          = undef,
  Optional[Pattern[/\A[A-Za-z][\w.-]*\z/]] $pool_name       = undef,
  Optional[Pattern[/\A\w+ [\w-]+\z/]]      $table           = undef,
  Optional[Discovery::Secret_string]       $options         = undef,
  Optional[Array[String[1]]]               $directives      = undef,
  Optional[String]                         $initial_content = undef,
  String[1]                                $owner           = 'root',
  String[1]                                $group           = 'root',
  Optional[Pattern[/\A0?[0-7]{3}\z/]]      $mode            = undef,
  Optional[Array[String[1], 1]]            $validate_cmd    = undef,
  Optional[Array[String[1], 1]]            $reload          = undef,
  Optional[Discovery::Duration]            $interval        = undef,
) {
  include discovery

  if $ensure == 'absent' {
    $declaration = undef
    file { $path:
      ensure  => absent,
      require => Discovery::Definition["template ${title}"],
    }
  } else {
    $what = "discovery: Discovery::Template['${title}']"
    if ($format =~ Undef) == ($content =~ Undef) {
      fail("${what} needs exactly one of 'format' and 'content'")
    }
    $selected = [$service, $query, $services].filter |$each| { $each !~ Undef and $each != false }
    if $selected.length > 1 or ($selected.empty and ($format or ! $data)) {
      fail("${what} needs exactly one of 'service', 'services' and 'query', or else 'content' together with 'data'")
    }
    if $services and $format == 'nftables_set' and ! $pool_name {
      fail("${what} needs a pool_name as the name of its nftables set")
    }
    if $discovery::ensure == 'present' {
      include discovery::template_helper
    }
    $pool = $pool_name.lest || { $selected.join.regsubst(/[^A-Za-z0-9_]/, '_', 'G') }
    $empty = discovery::empty_template($format, if $format == 'nftables_set' or ! $services { $pool }, $directives, $table)
    # Without a mode, the agent chooses one by the sources in `data`. The default applies only together with the
    # rendered content, because an existing file may have a secret.
    $permissions = $mode.lest || {
      if [$content, $options] !~ Array[Optional[String]] { '0640' } elsif ! $data { '0644' }
    }
    file { $path:
      ensure  => file,
      replace => false,
      owner   => $owner,
      group   => $group,
      mode    => $mode,
      content => $initial_content.lest || { $empty },
      before  => Discovery::Definition["template ${title}"],
    }
    $template = discovery::parameters() - ['ensure', 'initial_content', 'pool_name', 'services'] + {
      'name'     => $pool_name,
      'mode'     => $permissions,
      'services' => if $services { true },
      'interval' => $interval.then |$length| { discovery::duration($length) },
    }.discovery::without_undef
    $declaration = discovery::content({ 'templates' => [$template] })
    $agent = discovery::agent_address($discovery::config)
    if $discovery::ensure == 'present' and $discovery::packaged and $agent {
      discovery_template_content { $path:
        declaration     => $declaration,
        initial_content => $initial_content.lest || { $empty },
        installer       => ['/usr/libexec/discovery/install-template', '-token=local', "-http-addr=${agent}"],
        require         => File[$path],
        before          => Discovery::Definition["template ${title}"],
      }
    }
  }

  discovery::definition { "template ${title}":
    kind    => 'template',
    id      => "${path.split('/')[-1].regsubst(/[^A-Za-z0-9._-]/, '_', 'G')[0, 64]}-${sha256($path)[0, 8]}",
    content => $declaration,
  }
}
