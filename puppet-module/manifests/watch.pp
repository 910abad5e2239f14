# @summary Declares a watch, which runs a program or sends a request when data of the cluster changes.
#
# Exactly one of `args`, `handler` and `http` is the handler. The agent applies new, changed and removed
# watches without a reload.
#
# @example A program that receives the instances of a service as JSON on its standard input
#   discovery::watch { 'upstreams':
#     type        => 'service',
#     service     => 'web',
#     passingonly => true,
#     args        => ['/usr/local/bin/write-upstreams'],
#   }
#
# @example One request for each change, sent by one of the machines with this watch
#   discovery::watch { 'alarms':
#     type   => 'checks',
#     state  => 'critical',
#     scope  => 'cluster',
#     http   => 'https://chat.example.lan/hooks/ops',
#     header => { 'Authorization' => Sensitive('Bearer s3cr3t') },
#   }
#
# @param ensure
#   Whether the watch exists.
# @param type
#   What is watched: one key, all keys with a prefix, the names of services, the nodes, the
#   instances of a service, checks, or events.
# @param key
#   For the type `key`: the key to watch.
# @param keyprefix
#   For the type `keyprefix`: the prefix of the keys.
# @param service
#   For the type `service`: the name of the service. For the type `checks`: only the checks of this service.
# @param service_tag
#   For the type `service`: only instances with this tag, or with all of these tags.
# @param passingonly
#   For the type `service`: only instances whose checks all pass.
# @param state
#   For the type `checks`: only checks with this status.
# @param event_name
#   For the type `event`: only events with this name.
# @param datacenter
#   The datacenter to watch. Default: that of the agent.
# @param stale
#   Whether any server may answer, possibly with data that is slightly out of date.
# @param scope
#   With `agent` (the default), every agent that has this watch runs the handler. With `cluster`, only one of
#   them runs it for each change.
# @param args
#   A program and its arguments, run as the agent's user. Individual arguments, or the whole list, may
#   be Sensitive.
# @param handler
#   A command line for `/bin/sh`, run as the agent's user.
# @param http
#   A URL that receives a request with the present data in its body.
# @param method
#   The request method. The agent defaults to POST.
# @param header
#   The request headers: a hash of header names, each with a value or a list of values. Individual values, or
#   the whole hash, may be Sensitive.
# @param tls_skip_verify
#   Whether to accept the server's certificate without verifying it.
# @param timeout
#   The maximum duration of the handler, at most an hour. The agent defaults to 30 seconds for a
#   program and to 10 seconds for a request.
# @param token
#   The ACL token with which the watch reads. Logs and diffs do not show a watch with a token.
#
define discovery::watch (
  Enum['present', 'absent']                                                             $ensure          = 'present',
  Optional[Enum['key', 'keyprefix', 'services', 'nodes', 'service', 'checks', 'event']] $type            = undef,
  Optional[String[1]]                                                                   $key             = undef,
  Optional[String[1]]                                                                   $keyprefix       = undef,
  Optional[Discovery::Id]                                                               $service         = undef,
  Optional[Variant[Discovery::Tag, Array[Discovery::Tag, 1]]]                           $service_tag     = undef,
  Optional[Boolean]                                                                     $passingonly     = undef,
  Optional[Variant[Discovery::Check_status, Enum['any']]]                               $state           = undef,
  Optional[Discovery::Id]                                                               $event_name      = undef,
  Optional[Discovery::Datacenter]                                                       $datacenter      = undef,
  Optional[Boolean]                                                                     $stale           = undef,
  Optional[Enum['agent', 'cluster']]                                                    $scope           = undef,
  Optional[Variant[Discovery::Args, Sensitive[Discovery::Args]]]                        $args            = undef,
  Optional[Discovery::Secret_string]                                                    $handler         = undef,
  Optional[Discovery::Secret_url]                                                       $http            = undef,
  Optional[Enum['POST', 'PUT']]                                                         $method          = undef,
  Optional[Variant[Discovery::Header, Sensitive[Discovery::Header]]]                    $header          = undef,
  Optional[Boolean]                                                                     $tls_skip_verify = undef,
  Optional[Discovery::Interval]                                                         $timeout         = undef,
  Optional[Discovery::Text]                                                             $token           = undef,
) {
  include discovery

  if $ensure == 'present' {
    $what = "discovery: Discovery::Watch['${title}']"

    $parameters_of_type = $type ? {
      undef       => fail("${what} has no type: set one, such as type => 'service'"),
      'key'       => ['key'],
      'keyprefix' => ['keyprefix'],
      'service'   => ['service', 'service_tag', 'passingonly'],
      'checks'    => ['service', 'state'],
      'event'     => ['event_name'],
      default     => [],
    }
    $view = {
      'key'         => $key,
      'keyprefix'   => $keyprefix,
      'service'     => $service,
      'service_tag' => $service_tag,
      'passingonly' => $passingonly,
      'state'       => $state,
      'event_name'  => $event_name,
    }.discovery::without_undef
    ($view.keys - $parameters_of_type).each |$foreign| {
      fail("${what} sets '${foreign}', which does not apply to the type '${type}': remove '${foreign}'")
    }
    if $type in ['key', 'keyprefix', 'service'] and ! ($type in $view) {
      fail("${what} has the type '${type}', which needs the parameter '${type}': set that parameter")
    }
    if 'service' in $view and 'state' in $view {
      fail("${what} sets both 'service' and 'state', but a watch of checks accepts only one of them: remove one")
    }

    $handlers = { 'args' => $args, 'handler' => $handler, 'http' => $http }.discovery::without_undef
    if $handlers.length != 1 {
      $problem = $handlers.empty ? {
        true    => 'none of them: add one',
        default => "${handlers.keys.join(' and ')}: declare one watch for each",
      }
      fail("${what} needs exactly one of args, handler and http, and has ${problem}")
    }
    $request = {
      'path'            => $http,
      'method'          => $method,
      'header'          => $header.then |$given| { discovery::headers($given) },
      'tls_skip_verify' => $tls_skip_verify,
    }.discovery::without_undef
    if $http =~ Undef and ! $request.empty {
      fail("${what} sets '${request.keys[0]}', which applies only with 'http': remove '${request.keys[0]}' or set 'http'")
    }
    if $token =~ Discovery::Nothing {
      $secret = undef
    } elsif $discovery::config_mode =~ /[4-7]\z/ {
      discovery::warn("${what} has a token, which Puppet leaves out of the file because all users could read it: set config_mode to 0640")
      $secret = undef
    } else {
      $secret = Sensitive($token.unwrap)
    }

    $limit = $timeout ? {
      undef   => {},
      default => { 'timeout' => discovery::duration($timeout) },
    }
    $handling = $handlers.keys[0] ? {
      'args'    => { 'args' => discovery::strings($args) } + $limit,
      'handler' => { 'handler' => $handler } + $limit,
      'http'    => { 'handler_type' => 'http', 'http_handler_config' => $request + $limit },
    }
    # Parameters whose keys in the definition file have other names.
    $names = { 'keyprefix' => 'prefix', 'service_tag' => 'tag', 'event_name' => 'name' }
    $viewed = Hash($view.map |$parameter, $value| { [$names.get($parameter, $parameter), $value] })
    $common = {
      'type'       => $type,
      'datacenter' => $datacenter,
      'stale'      => $stale,
      'scope'      => $scope,
      'token'      => $secret,
    }.discovery::without_undef
    $content = discovery::content({ 'watches' => [$common + $viewed + $handling] })
  } else {
    $content = undef
  }

  discovery::definition { "watch ${title}":
    kind    => 'watch',
    id      => $title,
    content => $content,
  }
}
