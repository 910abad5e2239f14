# @summary Declares a service on a machine without an agent, such as an appliance or a hosted database.
#
# Declare it on the servers. One server runs the checks, and another takes over if that server fails. A new
# or changed service is in effect as soon as Puppet has run on one server. It is removed when no server declares it
# any more. If `run_on` names agents and a check runs a program, declare it on those agents, too.
#
# @example A database on Windows
#   class { 'discovery': server => true, bootstrap_expect => 1 }
#   discovery::external_service { 'billing-db':
#     node   => 'db1.example.lan',
#     port   => 1433,
#     checks => [{ tcp => 'db1.example.lan:1433', interval => '10s' }],
#   }
#
# @param node
#   The name of the machine in the catalog. No agent may have that name.
# @param ensure
#   Whether the service exists.
# @param service_name
#   The name of the service.
# @param id
#   The id of the instance, unique on its node.
# @param address
#   An IP address or a host name. Default: the name of the node.
# @param port
#   The port of the service.
# @param tags
#   Tags, as for `discovery::service`.
# @param meta
#   Metadata, as for `discovery::service`.
# @param weights
#   The weights in SRV records, as for `discovery::service`.
# @param protect_threshold
#   If fewer than this percentage of the instances are healthy, DNS returns all instances.
# @param contact
#   Mail addresses and channels that are notified when the service fails.
# @param checks
#   Checks with `tcp`, `udp`, `http`, `grpc`, `h2ping` or `args`.
# @param run_on
#   The node names of the agents that run the checks. Set it if only those agents can reach the service.
#   Default: the servers.
# @param confirm
#   Whether a failure counts only when a second machine finds it, too.
define discovery::external_service (
  Pattern[/\A[A-Za-z0-9][\w.-]{0,252}\z/]   $node,
  Enum['present', 'absent']                 $ensure            = 'present',
  Discovery::Id                             $service_name      = $title,
  Discovery::Id                             $id                = $service_name,
  Optional[Discovery::Address]              $address           = undef,
  Optional[Discovery::Port]                 $port              = undef,
  Array[Discovery::Tag, 0, 256]             $tags              = [],
  Optional[Discovery::Meta]                 $meta              = undef,
  Optional[Discovery::Weights]              $weights           = undef,
  Optional[Discovery::Percent]              $protect_threshold = undef,
  Optional[Discovery::Contacts]             $contact           = undef,
  Array[Discovery::Check_definition, 0, 32] $checks            = [],
  Array[Discovery::Id, 0, 16]               $run_on            = [],
  Boolean                                   $confirm           = false,
) {
  include discovery

  $what = "Discovery::External_service['${title}']"
  if $ensure == 'absent' {
    $content = undef
  } elsif ! $discovery::may_be_server and $run_on.empty {
    discovery::warn("discovery: ${what} has no effect on a client agent: declare it on the servers")
    $content = undef
  } else {
    if $confirm and $run_on.length == 1 {
      fail("discovery: ${what} needs a second machine to confirm a failure: name two agents in run_on")
    }
    $parameters = { 'name' => $service_name } + discovery::parameters(Discovery::Service_definition)
    $placement = { 'node' => $node, 'run_on' => $run_on, 'confirm' => $confirm }.filter |$_key, $value| { $value and $value != [] }
    $service = discovery::service_definition($parameters, $what) + $placement
    discovery::declare('external', "${node}/${id}", $service)
    $content = discovery::content({ 'external_services' => [$service] })
  }

  discovery::definition { "external service ${title}":
    kind    => 'external',
    id      => $title,
    content => $content,
  }
}
