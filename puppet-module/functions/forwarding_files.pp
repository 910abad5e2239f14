# @summary Returns the files that make a resolver forward zones to the agent.
#
# The agent's zones are not signed, and the root zone proves that they do not exist. So every
# resolver must except them from DNSSEC validation; dnsmasq does that by itself.
#
# @api private
#
# @param kind
#   The way in which the resolver forwards.
#
# @param zones
#   The zones to forward.
#
# @param host
#   The IP address of the agent.
#
# @param port
#   Its port for DNS.
#
# @param unbound
#   The version of unbound. It gets only the options that it knows; if it is undef, those that all know.
#
# @param validate_except
#   Whether BIND knows that option, as it does from 9.14 on.
#
# @return [Hash[String[1], String[1]]]
#   The texts by path. The first file is the one that names the agent.
#
# @example
#   discovery::forwarding_files('dnsmasq', ['consul'], '127.0.0.1', 8600).keys # => ['/etc/dnsmasq.d/discovery.conf']
function discovery::forwarding_files(
  Discovery::Forwarding_kind $kind,
  Array[Discovery::Zone]     $zones,
  String[1]                  $host,
  Integer                    $port,
  Optional[String[1]]        $unbound         = undef,
  Boolean                    $validate_except = true,
) >> Hash[String[1], String[1]] {
  $server = $host ? {
    /:/     => "[${host}]:${port}",
    default => "${host}:${port}",
  }
  $routes = $zones.map |$zone| { "~${zone}" }.join(' ')
  $files = case $kind {
    'dnsmasq', 'networkmanager': {
      $lines = $zones.map |$zone| { ["server=/${zone}/${host}#${port}", "rebind-domain-ok=/${zone}/"] }
      $dir = if $kind == 'dnsmasq' { '/etc/dnsmasq.d' } else { '/etc/NetworkManager/dnsmasq.d' }
      Hash(["${dir}/discovery.conf", $lines])
    }
    'unbound': {
      $exceptions = $zones.map |$zone| {
        ["  domain-insecure: \"${zone}\"", "  private-domain: \"${zone}\"", "  local-zone: \"${zone}\" transparent"]
      }
      # With its cache, unbound would repeat a failure for five seconds after the agent is back.
      $forwards = $zones.map |$zone| {
        ['forward-zone:', "  name: \"${zone}\"", "  forward-addr: ${host}@${port}", '  forward-no-cache: yes']
      }
      # Unbound doubles its wait for a server that is down, up to minutes, and has no limit for one server alone.
      $first_versions = { '  infra-cache-max-rtt: 3000' => '1.16.2', '  infra-keep-probing: yes' => '1.13.0' }
      $known = $first_versions.filter |$_line, $first| { $unbound and versioncmp($unbound, $first) >= 0 }.keys
      $settings = ['server:', '  do-not-query-localhost: no', $known]
      $dir = lookup('discovery::forwarding::unbound_dir')
      Hash(["${dir}/discovery.conf", [$settings, $exceptions, $forwards]])
    }
    'bind': {
      $forwards = $zones.map |$zone| { "zone \"${zone}\" { type forward; forward only; forwarders { ${host} port ${port}; }; };" }
      $names = $zones.map |$zone| { "\"${zone}\";" }.join(' ')
      $options = if $validate_except { ["validate-except { ${names} };"] } else { [] }
      $dir = lookup('discovery::forwarding::bind_dir')
      Hash(["${dir}/discovery.zones", $forwards, "${dir}/discovery.options", $options])
    }
    'resolved-delegate': {
      $delegate = ['[Delegate]', "DNS=${server}", "Domains=${routes}", 'DefaultRoute=no']
      Hash(['/etc/systemd/dns-delegate.d/discovery.dns-delegate', $delegate, '/etc/dnssec-trust-anchors.d/discovery.negative', $zones])
    }
    'servfail': {
      $unit = @("UNIT")
        # dnsmasq and unbound ignore ICMP's "port unreachable", so each lookup would wait for its timeouts.
        # Unlike NXDOMAIN, SERVFAIL denies no name, and is not cached for more than seconds.
        [Unit]
        Description=SERVFAIL on the DNS port of discovery while its agent is stopped
        # During a restart, a query is better left unanswered: the client repeats it. Consul has the same port.
        After=discovery.service consul.service
        ConditionPathExists=/usr/bin/discovery
        StartLimitIntervalSec=0

        [Service]
        ExecCondition=+/bin/sh -c '! systemctl -q is-active discovery.service'
        # The answer is the query with the flags QR and RA, and RCODE 2. A datagram with QR gets none.
        ExecStart=/usr/bin/env ruby --disable-gems -rsocket -e '\
          address = Addrinfo.udp("${host}", ${port}); \
          begin socket = Socket.new(address.afamily, :DGRAM); socket.bind(address); rescue Errno::EADDRINUSE; exit; end; \
          loop do \
            query, sender = socket.recvfrom(512); \
            next if query.size < 12 || query.getbyte(2) >= 0x80; \
            query[2, 2] = [query.getbyte(2) | 0x80, 0x82].pack("CC"); \
            socket.send(query, 0, sender) rescue next; \
          end'
        Environment=PATH=/opt/puppetlabs/puppet/bin:/usr/local/bin:/usr/bin:/bin
        DynamicUser=yes
        AmbientCapabilities=CAP_NET_BIND_SERVICE

        [Install]
        WantedBy=multi-user.target
        |-UNIT
      # With Conflicts=, the start of that unit would cancel the restart of a failed agent. In the default job
      # mode, it would cancel a shutdown.
      $drop_in = [
        '[Service]',
        'ExecStartPre=+-/bin/systemctl stop discovery-servfail.service',
        'ExecStopPost=+-/bin/systemctl start --no-block --job-mode=fail discovery-servfail.service',
      ]
      Hash(['/etc/systemd/system/discovery-servfail.service', [$unit], '/etc/systemd/system/discovery.service.d/servfail.conf', $drop_in])
    }
    default: {
      $unit = @("UNIT")
        # systemd-resolved takes any of its global servers for any name. Only an interface has its own.
        [Unit]
        Description=Forwarding from systemd-resolved to discovery
        After=systemd-resolved.service
        PartOf=systemd-resolved.service

        [Service]
        Type=oneshot
        RemainAfterExit=yes
        ExecStartPre=-/bin/sh -c 'ip link delete discovery0 2>/dev/null'
        # A bridge without ports does the same on a kernel without dummy interfaces.
        ExecStart=/bin/sh -c 'ip link add discovery0 type dummy || ip link add discovery0 type bridge'
        # An interface without an address is ignored. RFC 7600 reserves this one as a dummy address.
        ExecStart=ip address add 192.0.0.8/32 scope site dev discovery0
        ExecStart=ip link set discovery0 up
        ExecStart=resolvectl default-route discovery0 no
        ExecStart=resolvectl llmnr discovery0 no
        ExecStart=resolvectl mdns discovery0 no
        ExecStart=resolvectl dnssec discovery0 no
        ExecStart=resolvectl dnsovertls discovery0 no
        ExecStart=resolvectl domain discovery0 ${routes}
        ExecStart=resolvectl dns discovery0 ${server}
        ExecStopPost=-ip link delete discovery0

        [Install]
        WantedBy=multi-user.target systemd-resolved.service
        |-UNIT
      Hash(['/etc/systemd/system/discovery-resolved.service', [$unit]])
    }
  }
  Hash($files.map |$path, $content| {
      [$path, ['# From Puppet, class discovery::forwarder.', $content, ''].flatten.join("\n")]
  })
}
