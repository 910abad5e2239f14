package io.discovery.localstate.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.files.DefinitionSet.Input;
import io.discovery.localstate.files.DefinitionSet.Output;
import io.discovery.localstate.files.DefinitionSet.PathState;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A service is in effect with all its checks, whatever other files declare, and over restarts. */
class WholeDeclarationsTest {
  private final SortedMap<String, PathState> files = new TreeMap<>();
  private DefinitionSet set = newSet();

  private static DefinitionSet newSet() {
    return new DefinitionSet(new DefinitionSet.Settings(Duration.ZERO, Set.of()));
  }

  @Test
  void aCheckBesideItsServiceIsRefusedTogetherWithIt() {
    write("web.json", service("web", "port"));
    assertEquals(
        Map.of("web", List.of("port")), checks(write("admin.json", service("admin", "port"))));
  }

  @Test
  void theOwnerOfAnIdKeepsItOverARestartAlsoIfTheOtherFileArrivesDuringTheStop() {
    write("web.json", service("web", "port"));
    files.put("admin.json", text(service("admin", "port")));
    assertEquals(Map.of("web", List.of("port")), checks(restart()));
  }

  @Test
  void theOwnerOfAnIdKeepsItIfItsFileIsRenamed() {
    write("web.json", service("web", "port"));
    write("admin.json", service("admin", "port"));
    write("www.json", service("web", "port"));
    assertEquals(Map.of("web", List.of("port")), checks(write("web.json", "")));
  }

  @Test
  void twoServicesCanExchangeTheIdsOfTheirChecks() {
    write("a.json", service("a", "one"));
    write("b.json", service("b", "two"));
    write("a.json", service("a", "two"));
    Output output = write("b.json", service("b", "one"));
    assertEquals(Map.of("a", List.of("two"), "b", List.of("one")), checks(output));
    assertEquals(Map.of(), output.quarantined());
  }

  @Test
  void aSeparateCheckWithATakenIdIsCriticalForItsOwnServiceOnly() {
    write("web.json", service("web", "port"));
    write("admin.json", service("admin"));
    write("copy.json", check("port", "web"));
    Output output = write("check.json", check("port", "admin"));
    assertEquals(Map.of("web", List.of("port"), "admin", List.of("port:admin")), checks(output));
    CheckDefinition standIn =
        Objects.requireNonNull(output.inEffect().get("check.json")).checks().getFirst();
    assertTrue(standIn.kind() instanceof CheckKind.Refused);
  }

  @Test
  void aCheckWithTheNameOfItsServiceIsReported() {
    write("check.json", check("port", "Shop"));
    Output output = write("blue.json", "{'service': {'id': 'blue', 'name': 'shop'}}");
    assertEquals(
        "set service_id to blue",
        Objects.requireNonNull(output.quarantined().get("check.json")).getFirst().remedy());

    output = write("shop.json", "{'service': {'id': 'Shop', 'name': 'shop'}}");
    assertEquals(Map.of("blue", List.of(), "Shop", List.of("port")), checks(output));
    assertEquals(Map.of(), output.quarantined());
  }

  @Test
  void aRemovedServiceDoesNotOutlastItsCheckDuringARun() {
    write("old.json", service("old", "port"));
    set.step(0, new Input.PuppetRun(true));
    write("new.json", service("new", "port"));
    assertEquals(Map.of("new", List.of("port")), checks(write("old.json", "")));
  }

  static LongStream seeds() {
    return LongStream.range(0, 30);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aRestartChangesNothing(long seed) {
    Random random = new Random(seed);
    for (int step = 0; step < 100; step++) {
      String id = "s" + random.nextInt(4);
      String check = "c" + random.nextInt(4);
      String content =
          switch (random.nextInt(8)) {
            case 0, 1 -> "";
            case 2 -> "{'service': {'na";
            case 3 -> check(check, id);
            default -> service(id, check);
          };
      Map<String, List<String>> before = checks(write(random.nextInt(5) + ".json", content));
      if (random.nextInt(4) == 0) {
        assertEquals(before, checks(restart()), "step " + step);
      }
    }
  }

  /** An empty content deletes the file. */
  private Output write(String path, String json) {
    PathState state = json.isEmpty() ? new PathState.Gone() : text(json);
    files.compute(path, (_, _) -> json.isEmpty() ? null : state);
    set.step(0, new Input.Seen(new TreeMap<>(Map.of(path, state))));
    return set.step(0, new Input.ScanComplete());
  }

  private Output restart() {
    SortedMap<String, PathState> stored = new TreeMap<>(set.lastGood());
    set = newSet();
    set.step(0, new Input.Seen(stored));
    set.step(0, new Input.Seen(files));
    return set.step(0, new Input.ScanComplete());
  }

  /** The ids of the checks of each service in effect. */
  private static Map<String, List<String>> checks(Output output) {
    Map<String, List<String>> found = new TreeMap<>();
    List<CheckDefinition> all = new ArrayList<>();
    for (Declaration each : output.inEffect().values()) {
      each.services().forEach(it -> found.put(it.service().id(), new ArrayList<>()));
      each.services().forEach(it -> all.addAll(it.checks()));
      all.addAll(each.checks());
    }
    found.forEach((id, checks) ->
        all.stream()
            .filter(it -> it.serviceId().equals(id))
            .map(CheckDefinition::id)
            .sorted()
            .forEach(checks::add));
    return found;
  }

  /** In the form that the Puppet module writes. */
  private static String service(String id, String... checks) {
    List<String> beside = new ArrayList<>();
    for (String check : checks) {
      beside.add(keys(check, id));
    }
    return "{'service': {'name': '%s'}, 'checks': %s}".formatted(id, beside);
  }

  private static String check(String id, String service) {
    return "{'check': %s}".formatted(keys(id, service));
  }

  private static String keys(String id, String service) {
    return "{'name': '%s', 'service_id': '%s', 'ttl': 5}".formatted(id, service);
  }

  private static PathState text(String json) {
    return new PathState.Contents(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }
}
