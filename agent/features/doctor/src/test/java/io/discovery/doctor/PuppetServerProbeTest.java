package io.discovery.doctor;

import static io.discovery.doctor.FakeMachine.assertFinding;

import io.discovery.doctor.Finding.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which settings of Puppet leave a way to its server without discovery. */
class PuppetServerProbeTest {
  private static final String GETENT =
      """
      case $3 in
        alias.lan) name=P.service.consul ;;
        p.lan | p.notconsul | 192.0.2.1) name=$3 ;;
        *) exit 2 ;;
      esac
      printf '192.0.2.1       STREAM %s\\n192.0.2.1       DGRAM  \\n' "$name"
      """;

  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          server=p.lan                                | OK      | finds p.lan without      | ''
          server=p.notconsul                          | OK      | finds p.notconsul        | ''
          server_list=p.service.consul,192.0.2.1:8140 | OK      | finds 192.0.2.1          | ''
          SRV=query.discovery server=p.lan            | OK      | finds p.lan              | ''
          SRV=lan server=p.service.consul             | OK      | _x-puppet._tcp.lan       | ''
          server=P.service.home.Consul.               | WARNING | only through discovery   | server_list = p.service.home.consul,HOST
          server=p.lan server_list=p.node.discovery   | WARNING | as p.node.discovery;     | append HOST to server_list
          server_list=p.service.consul,typo.lan       | WARNING | typo.lan does not resolve | append HOST
          server=alias.lan                            | WARNING | alias of p.service.consul | server_list = alias.lan,HOST
          SRV=query.discovery                         | WARNING | puppet does not resolve  | server = HOST
          SRV=query.discovery server=p.service.consul | WARNING | or p.service.consul      | server = HOST
          server=typo.lan                             | WARNING | finds no server          | HOST
          server=?                                    | UNKNOWN | plain host names         | without variables
          ''                                          | UNUSED  | names no server          | ''
          """)
  void oneNameMustResolveWithoutTheAgent(String settings, Status status, String text, String remedy)
      throws Exception {
    FakeMachine host = new FakeMachine(root);
    host.program("getent", GETENT);
    host.write(
        "/state/servers",
        settings.replace("SRV", "use_srv_records=true srv_domain").replace(' ', '\n'));
    assertFinding(examine(), status, text, remedy);
  }

  @Test
  void aHostWithoutPuppetGetsNoWarning() throws Exception {
    assertFinding(examine(), Status.UNUSED, "no extract", "");
  }

  private List<Finding> examine() throws IOException, NotExamined {
    return PuppetServerProbe.examine(
        new FakeMachine(root).machine(), Path.of("/state"), List.of("discovery", "Consul"));
  }
}
