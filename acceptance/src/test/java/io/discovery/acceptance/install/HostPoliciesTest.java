package io.discovery.acceptance.install;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of the packages for firewalld and SELinux, read by Debian's builds of their tools. */
@Tag("release")
class HostPoliciesTest {
  private static final Path FILES = Published.PROJECT.resolve("agent/dist/src/main/deb");

  @TempDir private Path home;

  @Test
  void firewalldReadsThePortsOfBothServices() {
    String output =
        new Shell(home)
            .run(
                """
                "$1/packaging/fetch-debian" bookworm amd64 root python3-firewall 2>/dev/null
                PYTHONPATH=root/usr/lib/python3/dist-packages /usr/bin/python3 - "$2" <<T
                import sys
                from firewall.core.io.service import service_reader
                for name in "discovery.xml", "discovery-server.xml":
                    print(*map("/".join, service_reader(name, sys.argv[1]).ports))
                T
                """,
                Published.PROJECT,
                FILES.resolve("firewalld"));
    assertEquals(
        List.of("8301/tcp 8301/udp", "8300/tcp 8301/tcp 8301/udp"), output.lines().toList());
  }

  @Test
  void theSelinuxModuleLabelsTheProgramsAndThePortInTheReferencePolicy() {
    String output =
        new Shell(home)
            .run(
                """
                PATH=$PATH:/usr/sbin
                "$1/packaging/fetch-debian" bookworm amd64 root selinux-policy-default 2>/dev/null
                bzcat root/usr/share/selinux/default/base.pp.bz2 | /usr/libexec/selinux/hll/pp |
                  grep -v '^(selinuxuser' >base.cil
                secilc --mls true --disable-neverallow -o policy -f contexts base.cil "$2"
                for file in bin/discovery runtime/bin/discovery runtime/lib/libjava.so; do
                  matchpathcon -n -f contexts /usr/lib/discovery/$file
                done
                checkpolicy -b -M -F -o policy.conf policy >/dev/null 2>&1
                grep '^portcon tcp 8600 ' policy.conf
                """,
                Published.PROJECT,
                FILES.resolve("discovery.cil"));
    assertEquals(
        List.of("bin_t", "bin_t", "lib_t", "dns_port_t"),
        output.lines().map(line -> line.split(":", -1)[2]).toList(),
        output);
  }
}
