# @summary Declares a service of this node, in one definition file with all its checks, which the agent applies
#   without a reload.
#
# @example A service with a tag
#   discovery::service { 'puppetmaster':
#     port => 8140,
#     tags => ['puppet'],
#   }
#
# @example Two instances, each with its own check
#   ['blue', 'green'].each |$index, $colour| {
#     $port = 8080 + $index
#     discovery::service { "web-${colour}":
#       service_name => 'web',
#       port         => $port,
#       tags         => [$colour],
#       meta         => { 'release' => 42 },
#       weights      => { 'passing' => 2560, 'warning' => 256 },
#       checks       => [
#         {
#           'http'     => "http://localhost:${port}/health",
#           'interval' => '10s',
#         },
#       ],
#     }
#   }
#
# @example Changes in turns, a quarter of the machines at a time
#   service { 'nginx':
#     ensure => running,
#   }
#   discovery::service { 'web':
#     port            => 80,
#     manages         => Service['nginx'],
#     max_unavailable => '25%',
#   }
#
# @param ensure
#   Whether the service exists.
# @param id
#   The id of this instance, unique on its node.
# @param service_name
#   The name under which clients find the service.
# @param port
#   The port on which the service listens.
# @param address
#   The address of the service, if it is not that of the node.
# @param tags
#   Tags; clients can also look up the service by each of them.
# @param meta
#   Metadata of the service: values by name.
# @param weights
#   The weights of this instance in SRV records: `passing` and `warning`. HAProxy divides them by 256
#   and rounds up, so use multiples of 256.
# @param tagged_addresses
#   Additional addresses by role.
# @param enable_tag_override
#   Whether clients may change the tags through the catalog of services.
# @param protect_threshold
#   If fewer than this percentage of the instances are healthy, the unhealthy ones are answered too,
#   and are marked. The highest value among the instances applies.
# @param max_unavailable
#   How many instances a rollout may leave unavailable: a number or a percentage. The agent's default is 1.
# @param manages
#   The `service` resources, other resources and classes that provide this instance. In Hiera they are strings, such
#   as `Service[nginx]`. Puppet changes them only in this machine's turn of a rollout. The same applies to the
#   modules that declare those `service` resources, to the class that contains this declaration and its subclasses,
#   to whatever notifies any of these, to the firewall's rules for the port, and to the instance's definition and
#   checks. The tag `discovery_unguarded` exempts a resource.
# @param rolling
#   Options for the turn in which Puppet changes this instance: its time limits, whether it proceeds without a
#   leader, how it validates the configuration, and whether it guards the whole run. See `Discovery::Rolling`.
# @param contact
#   Up to eight mail addresses and channels that are notified when the service fails, in addition to the
#   contacts in the servers' parameter `notifications`.
# @param checks
#   The checks of this service.
# @param announce
#   When a new service first appears in DNS: `after_run` or `at_once`. Default: `announce` of the class
#   `discovery`.
# @param service_config_hash
#   Keys of the definition; they override the parameters. Only one of the two may have `checks`.
# @param token
#   Ignored with a warning, because definitions in files need no token. Accepted for compatibility with existing
#   code.
#
define discovery::service (
  Enum['present', 'absent']                                                        $ensure              = 'present',
  Discovery::Id                                                                    $id                  = $title,
  Discovery::Id                                                                    $service_name        = $title,
  Optional[Discovery::Port]                                                        $port                = undef,
  Optional[Discovery::Address]                                                     $address             = undef,
  Array[Discovery::Tag, 0, 256]                                                    $tags                = [],
  Optional[Discovery::Meta]                                                        $meta                = undef,
  Optional[Discovery::Weights]                                                     $weights             = undef,
  Optional[Discovery::Tagged_addresses]                                            $tagged_addresses    = undef,
  Boolean                                                                          $enable_tag_override = false,
  Optional[Discovery::Percent]                                                     $protect_threshold   = undef,
  Optional[Discovery::Max_unavailable]                                             $max_unavailable     = undef,
  Variant[Discovery::Reference, Array[Discovery::Reference]]                       $manages             = [],
  Discovery::Rolling                                                               $rolling             = {},
  Optional[Discovery::Contacts]                                                    $contact             = undef,
  Array[Discovery::Check_definition]                                               $checks              = [],
  Optional[Discovery::Announce]                                                    $announce            = undef,
  Variant[Discovery::Service_definition, Sensitive[Discovery::Service_definition]] $service_config_hash = {},
  Optional[Discovery::Text]                                                        $token               = undef,
) {
  include discovery

  $given = $service_config_hash.unwrap.discovery::without_undef
  if $ensure == 'present' {
    if 'checks' in $given and ! $checks.empty {
      fail("discovery: Discovery::Service['${title}'] has checks, which those in service_config_hash would replace: list all in one place")
    }
    $parameters = { 'name' => $service_name, 'announce' => $discovery::announce } + discovery::parameters(Discovery::Service_definition)
    # Agents of all versions accept it as metadata.
    $role = $rolling['primary_only'] ? {
      true    => { 'meta' => ($parameters + $given).get('meta', {}) + { 'primary_only' => 'true' } }, # lint:ignore:quoted_booleans
      default => {},
    }
    $service = discovery::service_definition($parameters + $given + $role, "Discovery::Service['${title}']")
    $content = $service_config_hash ? {
      Sensitive => discovery::content(Sensitive({ 'service' => $service })),
      default   => discovery::content({ 'service' => $service }),
    }
  } else {
    $service = undef
    $content = undef
  }

  $instance = $given.get('id', $id)
  discovery::declare('service', $instance, $service)
  discovery::definition { "service ${title}":
    kind    => 'service',
    id      => $instance,
    content => $content,
  }

  if $ensure == 'present' and $discovery::ensure == 'present' and ($manages != [] or $rolling['whole_run']) {
    $agent = $rolling['http_addr'].lest || { discovery::agent_address($discovery::config) }
    unless $agent {
      $remedy = "set http_addr in the parameter 'rolling'"
      discovery::warn("discovery: Discovery::Service['${title}'] cannot determine the agent's address: ${remedy}")
    }
    $for_command = $rolling - ['whole_run', 'validate', 'restart_first', 'primary_only'] + { 'http_addr' => $agent }
    $options = $for_command.filter |$_key, $value| { $value }.map |$key, $value| {
      $option = $key.regsubst('_', '-', 'G')
      $value ? { true => "-${option}", default => "-${option}=${value}" }
    }
    discovery_rolling_restart { $title:
      service_id => $instance,
      definition => "${discovery::config_dir}/puppet.d/service_${discovery::file_name($instance)}.json",
      command    => $discovery::command,
      options    => $options,
    }
    # As a string in a relationship, a title such as `php8.2-fpm` would be a syntax error.
    $references = [$manages].flatten.map |$one| {
      $one ? {
        /\AClass\[(['"]?)(.+)\1\]\z/ => Class[$2],
        /\A(.+?)\[(['"]?)(.+)\2\]\z/ => Resource[$1, $3],
        default                      => $one,
      }
    }
    discovery_rolling_scope { $title:
      manages          => $references,
      whole_run        => $rolling['whole_run'],
      validate_command => if $rolling['validate'] { $rolling['validate'] },
      skip_validation  => if $rolling['validate'] == false { true },
      restart_first    => $rolling['restart_first'],
    }
    # A wrong title fails the compilation. The resource is never realized, so the relationship orders nothing.
    @discovery_rolling_scope { "manages of ${title}": }
    Discovery_rolling_scope["manages of ${title}"] -> $references
  }
}
