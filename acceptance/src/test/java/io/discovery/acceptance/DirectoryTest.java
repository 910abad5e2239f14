package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Services are registered by the files in the definition directory. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("main-job")
class DirectoryTest {
  private Agent agent = Agent.server("directory");

  @BeforeAll
  void aBystander() {
    agent.drop("bystander.json", service("bystander", 1));
    answers("bystander", 1);
  }

  @AfterAll
  void stop() {
    assertEquals(List.of("1 1 1 nodea.node.home.discovery."), srv("bystander"));
    agent.close();
  }

  @Test
  void addedChangedRenamedAndDeletedFilesTakeEffectWithoutAReload() throws IOException {
    agent.drop("web.json", service("web", 80));
    answers("web", 80);
    agent.drop("web.json", service("web", 8080));
    answers("web", 8080);
    Files.move(agent.definitions().resolve("web.json"), agent.definitions().resolve("w3.json"));
    answers("web", 8080);
    agent.remove("w3.json");
    gone("web");
  }

  @Test
  void aFileThatIsWrittenInPlaceTakesEffect() throws IOException {
    Files.writeString(agent.definitions().resolve("place.json"), service("place", 81));
    answers("place", 81);
    agent.remove("place.json");
    gone("place");
  }

  @Test
  void filesWithOtherNamesAreIgnored() throws IOException {
    Files.writeString(agent.definitions().resolve("aside.json.tmp"), service("aside", 82));
    Files.writeString(agent.definitions().resolve("aside.json"), service("inside", 83));
    answers("inside", 83);
    assertEquals(List.of(), srv("aside"));
    agent.remove("aside.json");
    gone("inside");
  }

  @Test
  void anInvalidVersionIsReportedAndTheLastGoodOneStaysInEffect() {
    agent.drop("good.json", service("good", 84));
    answers("good", 84);
    agent.drop("good.json", "{\"service\": {\"name\": \"good\", \"port\": 99999}}");
    Eventually.awaitTrue("the log names the file", () -> agent.logged().contains("good.json"));
    answers("good", 84);
    Command.Finished validate =
        Distribution.BUILT.command("validate", agent.definitions().toString()).run();
    assertEquals(1, validate.status());
    assertContains(validate.output(), "good.json", "99999");
    agent.drop("good.json", service("good", 85));
    answers("good", 85);
    agent.remove("good.json");
    gone("good");
  }

  @Test
  void sighupAndReloadReadTheFilesAtOnce() {
    agent.drop("hup.json", service("hup", 86));
    agent.signal("HUP");
    answers("hup", 86);
    agent.remove("hup.json");
    agent.command("reload").check();
    gone("hup");
  }

  @Test
  void aCheckMayBeDefinedBeforeItsService() {
    agent.drop(
        "early_check.json",
        """
        {"check": {"id": "early_up", "name": "early up", "service_id": "early",
          "args": ["true"], "interval": "60s"}}
        """);
    agent.drop("early.json", service("early", 87));
    Eventually.await(
        "the check belongs to the service",
        () -> agent.http().json("/v1/health/checks/early"),
        checks -> checks.where("CheckID", "early_up").get("Status").text().equals("passing"));
    answers("early", 87);
    agent.remove("early_check.json");
    agent.remove("early.json");
    gone("early");
  }

  private void answers(String name, int port) {
    Eventually.awaitEqual(List.of("1 1 " + port + " nodea.node.home.discovery."), () -> srv(name));
  }

  private void gone(String name) {
    Eventually.await(name + " gone", () -> srv(name), List::isEmpty);
  }

  private List<String> srv(String name) {
    return agent.dig().brief(name + ".service.discovery.", "SRV");
  }

  private static String service(String name, int port) {
    return "{\"service\": {\"name\": \"%s\", \"port\": %d}}".formatted(name, port);
  }
}
