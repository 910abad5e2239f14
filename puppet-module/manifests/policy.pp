# @summary Declares a policy, which grants permissions to machines by their Puppet certificates.
#
# Declare it on the servers; client agents do not read policies. A new, changed or removed policy is
# in effect on all machines as soon as Puppet has run on one server. It applies to every certificate
# that matches one entry of `certnames`, `pp_roles` or `pp_auth_roles`, and to tokens that name it.
# `${certname}` in a name or prefix stands for the certname of the machine; write it in single
# quotation marks.
#
# @example Web servers read their configuration
#   class { 'discovery': server => true, bootstrap_expect => 1 }
#   discovery::policy { 'web': pp_roles => 'web', read_keys => 'config/web/' }
#
# @example Rules in the language of Consul's ACLs
#   class { 'discovery': server => true, bootstrap_expect => 1 }
#   discovery::policy { 'inventory':
#     certnames => '*.example.lan',
#     rules     => 'key_prefix "inventory/${certname}/" { policy = "write" }',
#   }
#
# @param ensure
#   Whether the policy exists.
# @param description
#   What the policy is for.
# @param certnames
#   The certnames to which the policy applies; `*` matches any text.
# @param pp_roles
#   The values of the certificate extension `pp_role` to which the policy applies.
# @param pp_auth_roles
#   The values of the certificate extension `pp_auth_role` to which the policy applies.
# @param read_keys
#   Prefixes of the keys that may be read and listed.
# @param write_keys
#   Prefixes of the keys that may be read and written.
# @param sessions
#   Whether sessions, which locks need, may be created and destroyed. `true` allows this for any node, and `own`
#   only for the node whose name is the certname.
# @param read_events
#   Prefixes of the names of events that may be listed and watched.
# @param write_events
#   Prefixes of the names of events that may be fired, listed and watched.
# @param write_nodes
#   Prefixes of the names of other nodes that may be registered, changed and removed.
# @param operator
#   The access to Raft peers and autopilot; `write` also allows `force-leave`.
# @param reserve_services
#   Names of services that only the servers and the machines matched by this policy may register; `*` matches
#   any text.
# @param own_address
#   Whether an instance of a service in `reserve_services` must have the address from which its machine connects to the servers.
# @param rules
#   Further rules in the language of Consul's ACLs: HCL or JSON text, or a hash.
#
define discovery::policy (
  Enum['present', 'absent']            $ensure           = 'present',
  Optional[String[1]]                  $description      = undef,
  Discovery::Names                     $certnames        = [],
  Discovery::Names                     $pp_roles         = [],
  Discovery::Names                     $pp_auth_roles    = [],
  Discovery::Prefixes                  $read_keys        = [],
  Discovery::Prefixes                  $write_keys       = [],
  Variant[Boolean, Enum['own']]        $sessions         = false,
  Discovery::Prefixes                  $read_events      = [],
  Discovery::Prefixes                  $write_events     = [],
  Discovery::Prefixes                  $write_nodes      = [],
  Optional[Enum['read', 'write']]      $operator         = undef,
  Variant[String[1], Discovery::Rules] $rules            = {},
  Discovery::Names                     $reserve_services = [],
  Boolean                              $own_address      = false,
) {
  include discovery

  $what = "discovery: Discovery::Policy['${title}']"
  if $title !~ /\A[A-Za-z0-9_-]{1,128}\z/ {
    fail("${what} has an invalid name: use at most 128 letters, digits, - and _")
  }

  if $ensure == 'absent' {
    $content = undef
  } elsif ! $discovery::may_be_server {
    discovery::warn("${what} has no effect on a client agent: declare it on the servers, or in discovery::policies in Hiera")
    $content = undef
  } else {
    $session = $sessions ? {
      true  => { 'session_prefix' => { 'write' => '' } },
      'own' => { 'session' => { 'write' => "\${certname}" } },
      false => {},
    }
    # The level list includes read, and still allows lists with acl.enable_key_list_policy.
    $names = $session + {
      'key_prefix'   => { 'list' => $read_keys, 'write' => $write_keys },
      'event_prefix' => { 'read' => $read_events, 'write' => $write_events },
      'node_prefix'  => { 'write' => $write_nodes },
    }
    $named = $names.map |$resource, $by_level| {
      $pairs = $by_level.map |$level, $list| { [$list].flatten.map |$one| { [$one, { 'policy' => $level }] } }
      [$resource, Hash($pairs.flatten)]
    }
    $short = (Hash($named) + { 'operator' => $operator }).filter |$_resource, $value| { $value !~ Discovery::Nothing }
    if $own_address and $reserve_services.empty {
      fail("${what} has own_address, which applies only to reserved services: set reserve_services")
    }
    if $short.empty and $rules.empty and $reserve_services.empty {
      fail("${what} grants nothing: set rules, or a parameter such as read_keys")
    }
    if $rules =~ Pattern[/\A\s*\{/] and ! $short.empty {
      fail("${what} has 'rules' as JSON text, which cannot be merged with the other parameters: write the rules as a hash or as HCL")
    }
    $policy = {
      'name'             => $title,
      'description'      => $description,
      'rules'            => discovery::add_rules($rules, $short),
      'certnames'        => [$certnames].flatten,
      'pp_roles'         => [$pp_roles].flatten,
      'pp_auth_roles'    => [$pp_auth_roles].flatten,
      'reserve_services' => [$reserve_services].flatten,
      'own_address'      => if $own_address { true },
    }.filter |$_key, $value| { $value !~ Discovery::Nothing }
    $content = discovery::json({ 'policies' => [$policy] })
  }

  discovery::definition { "policy ${title}":
    kind    => 'policy',
    id      => $title,
    content => $content,
  }
}
