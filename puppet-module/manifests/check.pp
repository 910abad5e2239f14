# @summary Declares a health check of this node or of one of its services.
#
# Exactly one of `args`, `script`, `http`, `tcp`, `ttl`, `puppet`, `resolver`, `grpc`, `h2ping`, `udp`, `os_service`,
# `docker_container_id` and `alias_service` selects the type of the check.
#
# The check of a `discovery::service` is written into the file of that service, so that both take effect together. Any
# other check has its own file. If its service comes from `conf.d` or a program, it runs while that service is
# registered.
#
# @example A TCP port that must accept connections
#   discovery::check { 'puppetmaster_tcp':
#     tcp        => 'localhost:8140',
#     interval   => '10s',
#     notes      => 'Puppetmasters listen on port 8140',
#     service_id => 'puppetmaster',
#   }
#
# @example A Nagios plugin
#   $plugins = lookup('discovery::nagios_plugins')
#   discovery::check { 'disk':
#     args     => ["${plugins}/check_disk", '-w', '10%', '-c', '5%'],
#     interval => '1m',
#     timeout  => '20s',
#   }
#
# @example A systemd unit that must be active, with a tolerance of one critical result
#   discovery::check { 'chrony':
#     os_service               => 'chrony',
#     interval                 => '30s',
#     failures_before_critical => 2,
#   }
#
# @example A certificate that must be valid for two more weeks
#   discovery::check { 'ldaps':
#     tcp                => 'localhost:636',
#     tcp_use_tls        => true,
#     tls_expiry_warning => '336h',
#     interval           => '1m',
#   }
#
# @example Puppet runs that must succeed
#   discovery::service { 'puppet-agent': }
#   discovery::check { 'puppet':
#     puppet     => { 'max_age' => '1h' },
#     interval   => '1m',
#     service_id => 'puppet-agent',
#   }
#
# @example A request with a secret, which reports and diffs do not show
#   discovery::check { 'api':
#     http     => 'https://localhost:8443/health',
#     header   => Sensitive({ 'Authorization' => 'Bearer s3cr3t' }),
#     interval => '10s',
#   }
#
# @param ensure
#   Whether the check exists.
# @param id
#   The id of the check, unique on its node.
# @param service_id
#   The id of the service that the check applies to, which may differ from its name. Without it, the check applies to
#   the whole node. Required with `puppet`.
# @param notes
#   Notes for operators.
# @param status
#   The status until the first result. The agent defaults to critical.
# @param args
#   A program and its arguments. The exit status decides: 0 is passing, 1 is warning, any
#   other is critical. Individual arguments, or the whole list, may be Sensitive.
# @param script
#   A command line for `/bin/sh`; the exit status decides as with `args`.
# @param http
#   The URL to request. A status of 2xx passes, 429 warns, any other is critical.
# @param method
#   The request method. The agent defaults to GET.
# @param header
#   The request headers: a hash of header names, each with a value or a list of values. Individual values, or
#   the whole hash, may be Sensitive; PuppetDB stores the parameter in clear text unless the whole hash is
#   Sensitive.
# @param body
#   The request body.
# @param disable_redirects
#   Whether the check evaluates a redirect instead of following it.
# @param expect_status
#   The HTTP statuses that pass, instead of 2xx; every other status is critical.
# @param expect_body
#   Text that the first 64 KiB of the response body must contain.
# @param tls_skip_verify
#   Whether to accept the server's certificate without verifying it.
# @param tls_server_name
#   The name that is sent to the server (SNI) and that the certificate must contain.
# @param tls_expiry_warning
#   How long before the certificate expires the check starts to warn.
# @param tcp
#   `host:port`; the check passes if the connection is accepted.
# @param tcp_use_tls
#   Whether the TLS handshake must succeed, too.
# @param grpc
#   `host:port` or `host:port/service`, checked with the gRPC health protocol.
# @param grpc_use_tls
#   Whether the gRPC connection uses TLS.
# @param h2ping
#   `host:port` of a server that must answer an HTTP/2 ping.
# @param h2ping_use_tls
#   Whether the `h2ping` connection uses TLS. The agent defaults to true.
# @param udp
#   `host:port`; the check fails if the port refuses the datagram.
# @param udp_send
#   The text to send over UDP; the service must respond to it.
# @param docker_container_id
#   The id or the name of the container in which `args` runs.
# @param shell
#   Ignored, because `args` needs no shell. Accepted for compatibility with existing code.
# @param os_service
#   The systemd unit that must be active.
# @param alias_service
#   The id of the service whose health this check mirrors.
# @param alias_node
#   The node on which `alias_service` runs; without `alias_service`, the check mirrors the health of the node.
# @param ttl
#   How long a report is valid. The service sends its status to the agent; the agent runs nothing.
# @param puppet
#   Checks that the last Puppet run succeeded and is not older than the key `max_age` (default: one hour). The
#   key `state_dir` names Puppet's state directory (default: `puppet_state_dir` of the class `discovery`).
# @param resolver
#   Tests that the machine's resolver forwards the agent's domain. With the keys `file`, `sha256` and `unit`,
#   the check can also report the cause of a failure. `discovery::forwarder` declares such a check.
# @param interval
#   The time between two runs; a number without a unit is in seconds.
# @param timeout
#   The maximum duration of a run.
# @param token
#   Ignored with a warning, because definitions in files need no token. Accepted for compatibility with existing
#   code.
# @param success_before_passing
#   How many consecutive passing or warning results a critical check needs to recover.
# @param failures_before_warning
#   How many consecutive critical results set the check to warning. The agent defaults to
#   `failures_before_critical`.
# @param failures_before_critical
#   How many consecutive critical results set the check to critical.
# @param retry_interval
#   The interval between runs while a change of status is not yet confirmed by enough consecutive results.
# @param deregister_critical_service_after
#   How long the check may be critical before its service is deregistered. A `discovery::service` returns when the
#   check recovers.
# @param output_max_size
#   How many bytes of the output are kept.
# @param low_flap_threshold
#   The rate of status changes, in percent, at which the check no longer counts as flapping.
# @param high_flap_threshold
#   The rate of status changes, in percent, at which the check counts as flapping.
# @param hold_while_flapping
#   Whether the check keeps its worst status while it is flapping.
#
define discovery::check (
  Enum['present', 'absent']                                          $ensure                            = 'present',
  Discovery::Id                                                      $id                                = $title,
  Optional[Discovery::Id]                                            $service_id                        = undef,
  Optional[String[0, 4096]]                                          $notes                             = undef,
  Optional[Discovery::Check_status]                                  $status                            = undef,
  Optional[Variant[Discovery::Args, Sensitive[Discovery::Args]]]     $args                              = undef,
  Optional[Discovery::Secret_string]                                 $script                            = undef,
  Optional[Discovery::Secret_url]                                    $http                              = undef,
  Optional[Discovery::Http_method]                                   $method                            = undef,
  Optional[Variant[Discovery::Header, Sensitive[Discovery::Header]]] $header                            = undef,
  Optional[Discovery::Text]                                          $body                              = undef,
  Optional[Boolean]                                                  $disable_redirects                 = undef,
  Optional[Array[Discovery::Http_status, 1]]                         $expect_status                     = undef,
  Optional[String[1, 1024]]                                          $expect_body                       = undef,
  Optional[Boolean]                                                  $tls_skip_verify                   = undef,
  Optional[Discovery::Address]                                       $tls_server_name                   = undef,
  Optional[Discovery::Interval]                                      $tls_expiry_warning                = undef,
  Optional[Discovery::Tcp_target]                                    $tcp                               = undef,
  Optional[Boolean]                                                  $tcp_use_tls                       = undef,
  Optional[Discovery::Grpc_target]                                   $grpc                              = undef,
  Optional[Boolean]                                                  $grpc_use_tls                      = undef,
  Optional[Discovery::Tcp_target]                                    $h2ping                            = undef,
  Optional[Boolean]                                                  $h2ping_use_tls                    = undef,
  Optional[Discovery::Tcp_target]                                    $udp                               = undef,
  Optional[String[1, 1200]]                                          $udp_send                          = undef,
  Optional[Discovery::Container]                                     $docker_container_id               = undef,
  Optional[String]                                                   $shell                             = undef,
  Optional[Discovery::Unit]                                          $os_service                        = undef,
  Optional[Discovery::Id]                                            $alias_service                     = undef,
  Optional[Discovery::Id]                                            $alias_node                        = undef,
  Optional[Discovery::Interval]                                      $ttl                               = undef,
  Optional[Discovery::Puppet_run]                                    $puppet                            = undef,
  Optional[Discovery::Resolver_check]                                $resolver                          = undef,
  Optional[Discovery::Interval]                                      $interval                          = undef,
  Optional[Discovery::Interval]                                      $timeout                           = undef,
  Optional[Discovery::Text]                                          $token                             = undef,
  Optional[Discovery::Whole_number]                                  $success_before_passing            = undef,
  Optional[Discovery::Whole_number]                                  $failures_before_warning           = undef,
  Optional[Discovery::Whole_number]                                  $failures_before_critical          = undef,
  Optional[Discovery::Interval]                                      $retry_interval                    = undef,
  Optional[Discovery::Duration]                                      $deregister_critical_service_after = undef,
  Optional[Discovery::Whole_number]                                  $output_max_size                   = undef,
  Optional[Discovery::Percent]                                       $low_flap_threshold                = undef,
  Optional[Discovery::Percent]                                       $high_flap_threshold               = undef,
  Optional[Boolean]                                                  $hold_while_flapping               = undef,
) {
  include discovery

  if $ensure == 'present' {
    $parameters = discovery::parameters(Discovery::Check_definition) + { 'name' => $name }
    $of_service = { 'service_id' => $service_id }.discovery::without_undef
    $check = discovery::check_definition($parameters, "Discovery::Check['${title}']") + $of_service
    if $puppet and ! $service_id {
      $harm = "so an outage of the Puppet server would take this machine's services out of DNS"
      $remedy = "declare discovery::service { 'puppet-agent': }, and set service_id => 'puppet-agent'"
      fail("discovery: Discovery::Check['${title}'] has puppet and no service_id, ${harm}: ${remedy}")
    }
    $content = discovery::content({ 'check' => $check })
  } else {
    $check = undef
    $content = undef
  }

  discovery::declare('check', $id, $check, $service_id)
  discovery::definition { "check ${title}":
    kind    => 'check',
    id      => $id,
    content => $content,
  }
}
