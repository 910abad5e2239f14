package io.discovery.architecture;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** The POMs of the agent's modules follow the layers that ARCHITECTURE.md shows. */
class LayersTest {
  private static final String DIAGRAM_START = "```\nagent/\n";
  private static final String ARTIFACT_PREFIX = "discovery-";

  /** Tests and the build may use more than the module does. */
  private static final Set<String> BUILD_SCOPES = Set.of("test", "provided");

  /** The layer of each module; the highest one is 1. */
  private final Map<String, Integer> layers = layers();

  private final Map<String, Path> poms = poms();

  @Test
  void everyModuleIsInALayer() {
    assertEquals(poms.keySet(), layers.keySet(), "correct the diagram in ARCHITECTURE.md");
  }

  @Test
  void noModuleDependsOnAHigherLayer() throws Exception {
    List<String> upwards = new ArrayList<>();
    for (Map.Entry<String, Path> module : poms.entrySet()) {
      for (String used : dependencies(module.getValue())) {
        if (layer(used) < layer(module.getKey())) {
          upwards.add(module.getKey() + " -> " + used);
        }
      }
    }
    assertEquals(
        List.of(),
        upwards,
        "move the shared type down, or let the higher module implement an interface");
  }

  /** The tests of {@code jgit} are those of {@code git} that need a real repository. */
  @Test
  void packagesAreInTheModuleThatTheDiagramShows() {
    StringJoiner places = new StringJoiner("|").add("/jgit/src/test/");
    for (String entry : diagram().keySet()) {
      String module = entry.split("\\+", -1)[0];
      places.add("/" + module + "/src/\\w+/java/io/discovery/(" + entry.replace('+', '|') + ")/");
    }
    Pattern inItsModule = Pattern.compile(places.toString());
    List<Path> elsewhere =
        Project.sources().stream()
            .filter(file -> file.startsWith("agent"))
            .filter(file -> !inItsModule.matcher(file.toString()).find())
            .toList();
    assertEquals(
        List.of(), elsewhere, "the packages of the module NAME begin with io.discovery.NAME");
  }

  private int layer(String module) {
    return requireNonNull(layers.get(module), module + " is not in the diagram of ARCHITECTURE.md");
  }

  private static Map<String, Integer> layers() {
    Map<String, Integer> layers = new TreeMap<>();
    diagram().forEach((entry, layer) -> layers.put(entry.split("\\+", -1)[0], layer));
    return layers;
  }

  /**
   * Returns the layer of each entry, such as {@code os+telemetry}. A layer begins with an
   * indentation of two spaces, and continues on lines with more.
   */
  private static Map<String, Integer> diagram() {
    String page = Project.read(Path.of("ARCHITECTURE.md"));
    int start = page.indexOf(DIAGRAM_START) + DIAGRAM_START.length();
    Map<String, Integer> entries = new TreeMap<>();
    int layer = 0;
    for (String line : page.substring(start, page.indexOf("```", start)).lines().toList()) {
      layer += line.startsWith("   ") ? 0 : 1;
      for (String entry : line.replaceAll("#.*|\\w+/", "").strip().split(" +", -1)) {
        entries.put(entry, layer);
      }
    }
    return entries;
  }

  private static Map<String, Path> poms() {
    Map<String, Path> poms = new TreeMap<>();
    for (Path pom : Project.files("pom.xml")) {
      if (pom.startsWith("agent") && !Project.read(pom).contains("<modules>")) {
        poms.put(pom.getName(pom.getNameCount() - 2).toString(), pom);
      }
    }
    return poms;
  }

  private static List<String> dependencies(Path pom) throws Exception {
    List<String> modules = new ArrayList<>();
    NodeList all = PomTest.document(pom).getElementsByTagName("dependency");
    for (int i = 0; i < all.getLength(); i++) {
      Element dependency = (Element) all.item(i);
      String artifact = PomTest.child(dependency, "artifactId");
      if (artifact.startsWith(ARTIFACT_PREFIX)
          && !BUILD_SCOPES.contains(PomTest.child(dependency, "scope"))) {
        modules.add(artifact.substring(ARTIFACT_PREFIX.length()));
      }
    }
    return modules;
  }
}
