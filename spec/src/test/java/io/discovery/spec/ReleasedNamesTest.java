package io.discovery.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Manifests that were written for a released version must compile, so the module keeps every name
 * in {@code released.txt}. {@link DocumentationTest} checks that the reference matches the module.
 */
class ReleasedNamesTest {
  @Test
  void everyReleasedNameAndParameterStillExists() {
    Set<String> missing = released();
    assertTrue(missing.contains("Defined types: discovery::service port"), missing.toString());
    missing.removeAll(inReference());
    assertEquals(Set.of(), missing);
  }

  private static Set<String> released() {
    Set<String> names = new TreeSet<>();
    String section = "";
    String name = "";
    for (String line : SpecPaths.resource("released.txt").lines().toList()) {
      if (line.startsWith("[")) {
        section = line.substring(1, line.length() - 1);
      } else if (line.startsWith(" ")) {
        for (String parameter : line.strip().split(" ", -1)) {
          names.add(name + " " + parameter);
        }
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        name = section + ": " + line;
        names.add(name);
      }
    }
    return names;
  }

  private static Set<String> inReference() {
    Set<String> names = new TreeSet<>();
    String section = "";
    String name = "";
    for (String line : SpecPaths.read(SpecPaths.MODULE.resolve("REFERENCE.md")).lines().toList()) {
      if (line.startsWith("## ")) {
        section = line.substring("## ".length());
      } else if (line.startsWith("### <a ")) {
        name = section + ": " + quoted(line);
        names.add(name);
      } else if (line.startsWith("#### Private ")) {
        section = line.substring("#### Private ".length());
      } else if (line.startsWith("* `discovery::") && name.isEmpty()) {
        // The table of contents is the only place that lists a private name.
        names.add(section + ": " + line.split("`", -1)[1]);
      } else if (line.startsWith("##### <a ")) {
        names.add(name + " " + quoted(line));
      }
    }
    return names;
  }

  private static String quoted(String heading) {
    return heading.substring(heading.indexOf('`') + 1, heading.lastIndexOf('`'));
  }
}
