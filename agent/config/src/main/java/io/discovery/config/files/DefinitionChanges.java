package io.discovery.config.files;

import io.discovery.localstate.definition.Declaration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The log lines of definition files that take effect, change or are withdrawn. */
final class DefinitionChanges {
  /**
   * Most files that get a line each if they change together; if more change, one line counts them.
   */
  static final int MAX_LINES = 50;

  private DefinitionChanges() {}

  /**
   * One line for each file that differs. At the start every file is new, so there is one line for
   * all of them.
   *
   * @param before what was in effect, by path; null at the start
   */
  static List<String> between(
      @Nullable SortedMap<String, Declaration> before, SortedMap<String, Declaration> now) {
    if (before == null) {
      return now.values().stream().allMatch(Declaration.NONE::equals)
          ? List.of()
          : List.of("definition files in effect" + counted(now));
    }
    TreeSet<String> paths = new TreeSet<>(before.keySet());
    paths.addAll(now.keySet());
    List<String> lines = new ArrayList<>();
    for (String path : paths) {
      Declaration old = before.getOrDefault(path, Declaration.NONE);
      Declaration next = now.getOrDefault(path, Declaration.NONE);
      if (!old.equals(next)) {
        lines.add(line(path, old, next));
      }
    }
    return lines.size() <= MAX_LINES
        ? lines
        : List.of("definition files changed number=" + lines.size() + "; in effect" + counted(now));
  }

  private static String line(String path, Declaration old, Declaration next) {
    if (next.equals(Declaration.NONE)) {
      return "definition file removed file=" + path;
    }
    String what =
        old.equals(Declaration.NONE) ? "definition file in effect" : "definition file changed";
    return what + " file=" + path + declared(next.services().size(), next.checkCount());
  }

  private static String counted(SortedMap<String, Declaration> files) {
    int declaring = 0;
    int services = 0;
    int checks = 0;
    for (Declaration each : files.values()) {
      declaring += each.equals(Declaration.NONE) ? 0 : 1;
      services += each.services().size();
      checks += each.checkCount();
    }
    return " files=" + declaring + declared(services, checks);
  }

  private static String declared(int services, int checks) {
    return " services=" + services + " checks=" + checks;
  }
}
