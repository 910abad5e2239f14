package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acceptance.Command.Finished;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Two servers, a machine of the role {@code web}, and one of the role {@code lab}. */
class ReservationsTest extends Scenario {
  private static final String REFUSAL = "does not select the certificate lab (pp_role lab)";

  private final PuppetAuthority authority =
      new PuppetAuthority(Distribution.directory("reservations-ca"));
  private final Path policies = Distribution.directory("reservations-policies");
  private Agent server;
  private Agent web;
  private Agent lab;

  private String tls(String certname, String role) {
    authority.issue(certname, role);
    return authority.configuration(certname)
        + json(
            ", 'verify_incoming': true, 'verify_server_hostname': true, 'server_certnames':"
                + " ['server1', 'server2']");
  }

  @BeforeAll
  void start() {
    Servers servers =
        closeAtEnd(
            new Servers(
                "reservations", 2, 2, slot -> tls("server" + slot, ""), "-config-dir=" + policies));
    server = servers.start();
    servers.start().ready();
    server.ready();
    web = servers.client("web1", tls("web1", "web")).ready();
    lab = servers.client("lab", tls("lab", "lab")).ready();
    Stream.of(web, lab).forEach(each -> each.drop("web.yaml", "service: {name: web, port: 80}"));
    awaitNodes("web", "lab", "web1");
  }

  @Test
  @Order(1)
  void theCommandShowsWhomAReservationWouldRefuse() {
    Finished shown =
        Eventually.await(
            "both agents are judged",
            () -> web.command("reservations", "-service=w*", "-pp-role=web", "-own-address").run(),
            run -> run.out().contains(REFUSAL) && run.out().matches("(?s).*web1 +web +allowed.*"));
    assertEquals(1, shown.status());
  }

  @Test
  @Order(2)
  @Prerequisite
  void theReservationRemovesTheOtherRole_whichLearnsWhy() throws IOException {
    Files.writeString(
        policies.resolve("policy.yaml"),
        "policies: [{name: web, pp_roles: web, reserve_services: web, own_address: true}]");
    awaitNodes("web", "web1");
    awaitRefusal(lab, "web", REFUSAL);
    assertContains(lab.command("why", "web").run().output(), REFUSAL);
  }

  @Test
  @Order(3)
  void itCannotGetInByFileOrAgentApi_andKeepsOtherNames() throws IOException {
    lab.drop("more.yaml", "services: [{id: file, name: WEB}, {name: open}]");
    lab.http().put("/v1/agent/service/register", json("{'ID': 'api', 'Name': 'web'}"));
    awaitRefusal(lab, "file", REFUSAL);
    awaitRefusal(lab, "api", REFUSAL);
    awaitNodes("open", "lab");
    awaitNodes("web", "web1");
  }

  @Test
  @Order(4)
  void itCannotGetInByCatalogApiOrTransaction() throws IOException {
    String entry = "'Node': 'lab', 'Service': {'ID': 'x', 'Service': 'web'}";
    assertDenied(lab, "catalog/register", "{'SkipNodeUpdate': true, " + entry + "}", REFUSAL);
    assertDenied(lab, "txn", "[{'Service': {'Verb': 'set', " + entry + "}}]", REFUSAL);
    awaitNodes("web", "web1");
  }

  @Test
  @Order(5)
  void theRightRoleGetsNoForeignAddressIn() throws IOException {
    web.drop("foreign.yaml", "service: {id: foreign, name: web, address: 192.0.2.7}");
    awaitRefusal(web, "foreign", "), not 192.0.2.7");
    assertDenied(
        web, "catalog/register", "{'Node': 'web1', 'Address': '192.0.2.7'}", "), not 192.0.2.7");
    web.drop("second.yaml", "service: {id: second, name: web}");
    awaitNodes("web", "web1", "web1");
  }

  @Test
  @Order(6)
  void anInstanceWhoseChangeIsRefusedIsStillChecked() throws IOException {
    String service = "service: {id: third, name: web, check: {ttl: 1h, status: passing}";
    web.drop("third.yaml", service + "}");
    awaitNodes("web", "web1", "web1", "web1");
    web.drop("third.yaml", service + ", address: 192.0.2.8}");
    awaitRefusal(web, "third", "), not 192.0.2.8");
    web.http().put("/v1/agent/check/fail/service:third?note=stopped", "").requireSuccess();
    Eventually.awaitText(
        "the result arrives", () -> server.http().get("/v1/health/checks/web").body(), "stopped");
  }

  private static void assertDenied(Agent agent, String route, String body, String why)
      throws IOException {
    var answer = agent.http().put("/v1/" + route, json(body));
    assertEquals(403, answer.status(), answer::body);
    assertContains(answer.body(), why);
  }

  /** Reads what the fact shows. */
  private static void awaitRefusal(Agent agent, String id, String why) {
    Eventually.awaitText(
        id + " is refused",
        () -> agent.http().get("/v1/agent/cluster").body(),
        '"' + id + "\":\"the catalog refused",
        why);
  }

  private void awaitNodes(String service, String... nodes) {
    Eventually.awaitEqual(
        List.of(nodes),
        () -> server.http().get("/v1/catalog/service/" + service).json().texts("Node"));
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }
}
