# @summary Declares a prepared query: a name in DNS and HTTP for a selection of instances, with failover.
#
# Declare it on the servers of each datacenter that should answer it; client agents do not read queries.
# A new or changed query is in effect as soon as Puppet has run on one server. It is removed when no server
# declares it any more. Write `${...}` of a template in single quotation marks.
#
# @example db.query.discovery: the primary, here or else in the nearest datacenter that has one
#   class { 'discovery': server => true, bootstrap_expect => 1 }
#   discovery::query { 'db': service => 'postgres', tags => ['primary'], nearest_n => 2, ttl => '10s' }
#
# @example any-NAME.query.discovery: the instances of NAME in all datacenters
#   class { 'discovery': server => true, bootstrap_expect => 1 }
#   discovery::query { 'any-': template => true, service => '${name.suffix}', merge => true }
#
# @param ensure
#   Whether the query exists.
# @param query_name
#   The name of the query. For a template, this is the prefix of the names that it answers, and may be empty.
# @param service
#   The service whose instances are selected.
# @param tags
#   The tags that an instance must have. `!TAG` excludes the instances with that tag.
# @param only_passing
#   Whether instances with the status warning are left out, too.
# @param ignore_check_ids
#   The ids of checks whose status does not count.
# @param node_meta
#   The metadata that the node of an instance must have.
# @param service_meta
#   The metadata that an instance must have.
# @param near
#   Sorts the instances by their distance from the named node. `_agent` stands for the node that receives the
#   request, and `_ip` for the client's node.
# @param nearest_n
#   How many of the nearest other datacenters are tried if this one has no instance.
# @param datacenters
#   The datacenters to try after those selected by `nearest_n`.
# @param merge
#   Whether one answer combines the local instances with those of the datacenters selected by `nearest_n` and
#   `datacenters`, with SRV priorities in that order. If neither parameter is set, all datacenters are combined.
# @param ttl
#   How long resolvers may cache the answer. Default: that of the service.
# @param template
#   Whether the query is a template.
# @param regexp
#   For a template, a regular expression that is matched against the requested name. Its groups are available as
#   `${match(1)}` and so on.
# @param remove_empty_tags
#   Whether a template leaves out the tags that are empty for the requested name.
# @param token
#   The ACL token with which the query reads the instances, instead of the client's own token.
#
define discovery::query (
  Enum['present', 'absent']                 $ensure            = 'present',
  Pattern[/\A[^[:cntrl:]]{0,255}\z/]        $query_name        = $title,
  Discovery::Id                             $service           = $title,
  Array[Discovery::Tag, 0, 256]             $tags              = [],
  Boolean                                   $only_passing      = false,
  Array[Discovery::Id]                      $ignore_check_ids  = [],
  Hash[String[1], Variant[String, Numeric]] $node_meta         = {},
  Hash[String[1], Variant[String, Numeric]] $service_meta      = {},
  Optional[Discovery::Id]                   $near              = undef,
  Optional[Discovery::Nearest]              $nearest_n         = undef,
  Array[Discovery::Id]                      $datacenters       = [],
  Boolean                                   $merge             = false,
  Optional[Discovery::Duration]             $ttl               = undef,
  Boolean                                   $template          = false,
  Optional[String[1]]                       $regexp            = undef,
  Boolean                                   $remove_empty_tags = false,
  Optional[Discovery::Secret_string]        $token             = undef,
) {
  include discovery

  $what = "discovery: Discovery::Query['${title}']"
  if $ensure == 'absent' {
    $content = undef
  } elsif ! $discovery::may_be_server {
    discovery::warn("${what} has no effect on a client agent: declare it on the servers")
    $content = undef
  } else {
    if ! $template and ($regexp or $remove_empty_tags or $query_name.empty or $service =~ /\$\{/) {
      fail("${what} uses a template feature (regexp, remove_empty_tags, empty query_name, \${...} in 'service'): set template => true")
    }
    if $token and $discovery::config_mode =~ /[4-7]\z/ {
      fail("${what} has a token, which all users could read with config_mode ${discovery::config_mode}: set config_mode to 0640")
    }
    $sections = {
      'template' => {
        'type'              => if $template { 'name_prefix_match' },
        'regexp'            => $regexp,
        'remove_empty_tags' => $remove_empty_tags,
      },
      'failover' => { 'nearest_n' => $nearest_n, 'datacenters' => $datacenters, 'merge' => $merge },
      'dns'      => { 'ttl' => $ttl.then |$length| { discovery::duration($length) } },
    }.map |$key, $values| { [$key, $values.filter |$_name, $value| { $value and $value !~ Discovery::Nothing }] }
    $given = Hash($sections)
    $selection = {
      'service'          => $service,
      'tags'             => $tags,
      'only_passing'     => $only_passing,
      'ignore_check_ids' => $ignore_check_ids,
      'node_meta'        => Hash($node_meta.map |$key, $value| { [$key, String($value, '%s')] }),
      'service_meta'     => Hash($service_meta.map |$key, $value| { [$key, String($value, '%s')] }),
      'near'             => $near,
      'failover'         => $given['failover'],
    }.filter |$_key, $value| { $value and $value !~ Discovery::Nothing }
    $query = {
      'token'    => $token.then |$secret| { Sensitive($secret.unwrap) },
      'template' => $given['template'],
      'service'  => $selection,
      'dns'      => $given['dns'],
    }.filter |$_key, $value| { $value !~ Discovery::Nothing }
    $content = discovery::content({ 'queries' => [$query + { 'name' => $query_name }] })
  }

  discovery::definition { "query ${title}":
    kind    => 'query',
    id      => $title,
    content => $content,
  }
}
