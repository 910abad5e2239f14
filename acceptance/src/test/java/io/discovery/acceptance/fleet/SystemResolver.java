package io.discovery.acceptance.fleet;

/**
 * Debian's resolvers, as an administrator has set them up before Puppet adds the forwarding. Their
 * upstream server is NSD on the same machine, with a signed root zone of the test.
 */
enum SystemResolver {
  DNSMASQ(
      "dnsmasq",
      "/etc/dnsmasq.d/discovery.conf",
      """
      printf '%s\\n' no-resolv "server=$upstream#5300" stop-dns-rebind bogus-priv \\
        > /etc/dnsmasq.d/site.conf
      [ $validation = no ] || printf '%s\\n' dnssec "trust-anchor=.,${ds// /,}" >> /etc/dnsmasq.d/site.conf
      """),
  UNBOUND(
      "unbound",
      "/etc/unbound/unbound.conf.d/discovery.conf",
      """
      cd /etc/unbound/unbound.conf.d
      rm -f root-auto-trust-anchor-file.conf
      printf '%s\\n' server: 'interface: 127.0.0.1' 'private-address: 172.16.0.0/12' > site.conf
      [ $validation = no ] || echo "trust-anchor: '. DS $ds'" >> site.conf
      printf '%s\\n' forward-zone: 'name: .' "forward-addr: $upstream@5300" >> site.conf
      """),
  BIND(
      "named",
      "/etc/bind/discovery.zones",
      """
      cat > /etc/bind/named.conf.options <<END
      options {
        directory "/var/cache/bind";
        forward only;
        forwarders { $upstream port 5300; };
        dnssec-validation $validation;
      };
      trust-anchors { . static-ds ${ds% *} "${ds##* }"; };
      END
      """),
  RESOLVED(
      "systemd-resolved",
      "/etc/systemd/system/discovery-resolved.service",
      """
      mkdir -p /etc/systemd/resolved.conf.d /etc/dnssec-trust-anchors.d
      printf '%s\\n' '[Resolve]' "DNS=$upstream:5300 $upstream:5301" "DNSSEC=$validation" \\
        > /etc/systemd/resolved.conf.d/site.conf
      echo ". IN DS $ds" > /etc/dnssec-trust-anchors.d/site.positive
      echo 'nameserver 127.0.0.53' > /etc/resolv.conf
      """);

  /** A name of the root zone. */
  static final String OUTSIDE = "www.outside";

  static final String OUTSIDE_ADDRESS = "198.18.0.14";

  /** A name whose signature is wrong, so that only a resolver without validation answers it. */
  static final String FORGED = "forged.outside";

  final String unit;

  /** The file that names the agent. */
  final String file;

  private final String setup;

  SystemResolver(String unit, String file, String setup) {
    this.unit = unit;
    this.file = file;
    this.setup = setup;
  }

  /** Starts the upstream server. */
  static void serveRootZone(Node node) {
    node.shell(
            """
            echo "$(getent hosts puppet.example.test | cut -d' ' -f1) puppet.example.test" >> /etc/hosts
            cd /etc/nsd
            cat > root <<END
            . 3600 SOA ns.outside. hostmaster.outside. 1 3600 600 86400 3600
            . 3600 NS ns.outside.
            ns.outside. 3600 A %1$s
            %2$s. 0 A %3$s
            %4$s. 0 A 198.18.0.15
            END
            key=$(dnssec-keygen -q -a ECDSAP256SHA256 -f KSK .)
            dnssec-signzone -q -S -z -o . -O full root
            sed -i s/198.18.0.15/198.18.0.16/ root.signed
            dnssec-dsfromkey -2 "$key.key" | cut -d' ' -f4- > ds
            cat > nsd.conf <<END
            server:
              ip-address: %1$s@5300
              ip-address: %1$s@5301
              rrl-ratelimit: 0
            remote-control:
              control-enable: no
            zone:
              name: .
              zonefile: /etc/nsd/root.signed
            END
            systemctl start nsd
            """
                .formatted(node.address(), OUTSIDE, OUTSIDE_ADDRESS, FORGED))
        .requireSuccess();
  }

  /** Makes this the resolver of the machine. */
  void start(Node node, boolean validating) {
    node.shell(
            """
            upstream=%s validation=%s ds=$(cat /etc/nsd/ds)
            echo 'nameserver 127.0.0.1' > /etc/resolv.conf
            %s
            systemctl enable -q --now %s
            """
                .formatted(node.address(), validating ? "yes" : "no", setup, unit))
        .requireSuccess();
  }

  void stop(Node node) {
    node.run("systemctl", "disable", "--now", unit).requireSuccess();
  }
}
