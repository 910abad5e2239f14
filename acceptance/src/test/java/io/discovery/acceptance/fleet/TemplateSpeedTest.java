package io.discovery.acceptance.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.tools.Conda;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Prints the time from a check's result to the replaced file, for our templates and for the
 * consul-template that Nomad contains. Both read the same agent, in turns.
 */
@Tag("container")
@Tag("long")
class TemplateSpeedTest {
  private static final Path FILES =
      Products.PROJECT.resolve("acceptance/src/test/resources/templates");

  @Test
  void bothFollowEveryChange() {
    Fleet fleet = Fleet.shared();
    try (Node node = fleet.node("speed", fleet.server().environment("speed"))) {
      node.puppet().requireSuccess();
      node.copy(FILES, "/srv/files");
      node.copy(Path.of(Conda.program("nomad=1.11.3", "nomad")), "/usr/local/bin/nomad");
      node.write(
          "/etc/discovery/conf.d/speed.json",
          """
          {"services": [{"name": "ours", "check": {"ttl": "1h"}}, {"name": "peer", "check": {"ttl": "1h"}}],
           "templates": [{"path": "/srv/ours", "service": "ours", "min_instances": 0, "interval": "0s",
                          "content": "state {{#instances}}up{{/instances}}"}]}
          """);
      node.shell(
              """
              chmod +x /usr/local/bin/nomad
              echo '{"limits": {"http_max_conns_per_client": 2000}}' >/etc/discovery/conf.d/limits.json
              systemctl restart discovery
              install -d -o nobody /srv/nomad
              systemd-run --uid=nobody --unit=nomad nomad agent -dev -config=/srv/files/nomad.hcl
              """)
          .requireSuccess();
      Eventually.awaitTrue(
          "Nomad takes the job",
          () -> node.run("nomad", "run", "-detach", "/srv/files/peer.nomad").status() == 0);
      String peer =
          Eventually.await(
              "both files exist",
              () ->
                  node.shell("test -e /srv/ours; ls /srv/nomad/data/alloc/*/peer/local/peer")
                      .requireSuccess()
                      .out()
                      .strip(),
              path -> !path.isEmpty());
      String figures =
          node.run("ruby", "/srv/files/changes.rb", "latency", "ours=/srv/ours", "peer=" + peer)
              .requireSuccess()
              .out();
      System.out.print(figures);
      System.out.print("memory of the helper in KiB: " + node.shell("ps -o rss= -C ruby").out());
      assertEquals(2, figures.lines().count(), figures);
      withManyServices(node);
    }
  }

  /** Each has 500 services of its own, so that the other does not render at the same time. */
  private static void withManyServices(Node node) {
    node.run("ruby", "/srv/files/changes.rb", "fill", "many-ours", "many-peer").requireSuccess();
    node.write(
        "/etc/discovery/conf.d/many.yaml",
        """
        templates:
          - path: /srv/many
            services: true
            tags: [many-ours]
            interval: 0s
            content: |
              {{#services}}backend {{name}}
              {{#instances}}  server {{endpoint}} {{meta.state}}
              {{/instances}}{{/services}}
        """);
    node.run("nomad", "run", "-detach", "/srv/files/many.nomad").requireSuccess();
    String peer = "/srv/nomad/data/alloc/*/many/local/many";
    Eventually.awaitEqual(
        "5000\n5000\n", () -> node.shell("grep -hc server /srv/many " + peer).output());
    System.out.print(
        node.shell(
                "ruby /srv/files/changes.rb latency many-ours=/srv/many many-peer=$(ls %s)"
                    .formatted(peer))
            .requireSuccess()
            .out());
  }
}
