# @summary Returns the command with which a resolver's own checker tests a file before it replaces the present one.
#
# The new file must be valid by itself. If it replaces one in a valid configuration, that configuration must
# also be valid with it. For this test the new file is mounted over the old one in a private mount namespace;
# a machine that permits none leaves the test out. A machine without the checker accepts the file.
#
# @api private
#
# @param kind
#   The way in which the resolver forwards.
#
# @param path
#   One of the paths of `discovery::forwarding_files`.
#
# @return [Optional[String[1]]]
#   The `validate_cmd` of a `file` resource; undef if there is no checker for the file.
#
# @example
#   discovery::forwarding_validation('resolved-delegate', '/etc/dnssec-trust-anchors.d/discovery.negative') # => undef
function discovery::forwarding_validation(
  Discovery::Forwarding_kind $kind,
  Discovery::Quotable_path   $path,
) >> Optional[String[1]] {
  # systemd takes the name of a unit from that of its file.
  $unit = "\$dir/${path.split('/')[-1]}"
  [$program, $alone] = case [$kind, $path] {
    ['bind', /\.options\z/]: {
      ['named-checkconf', "{ echo 'options {'; cat '%'; echo '};'; } | named-checkconf /dev/stdin"]
    }
    ['bind', default]: {
      ['named-checkconf', "named-checkconf '%'"]
    }
    ['dnsmasq', default], ['networkmanager', default]: {
      ['dnsmasq', "dnsmasq --test --conf-file='%'"]
    }
    ['unbound', default]: {
      # The user, directories and keys of the built-in defaults need not exist where unbound.conf has others.
      $no_defaults = 'server: username: "" chroot: "" directory: "" remote-control: control-enable: no'
      ['unbound-checkconf', "{ cat '%'; echo '${no_defaults}'; } | unbound-checkconf /dev/stdin"]
    }
    ['resolved-link', default]: {
      ['systemd-analyze', "dir=\$(mktemp -d) && trap 'rm -r \$dir' EXIT && cp '%' ${unit} && systemd-analyze verify --man=no ${unit}"]
    }
    default: {
      return(undef)
    }
  }
  $together = discovery::resolver_checker($kind).then |$whole| {
    $mounted = "unshare --mount --propagation private sh -c 'mount --bind % ${path}"
    "if { ${whole} && ${mounted}'; } >/dev/null 2>&1; then ${mounted} && ${whole}'; fi"
  }
  $tests = [$alone, $together].filter |$test| { $test =~ NotUndef }.join(' && ')
  "PATH=\$PATH:/usr/sbin:/sbin; command -v ${program} >/dev/null || exit 0; ${tests}"
}
