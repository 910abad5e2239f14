package io.discovery.local.why;

import io.discovery.document.FileFormat;
import io.discovery.document.Problem;
import io.discovery.localstate.Owner;
import io.discovery.localstate.ServiceReport;
import io.discovery.localstate.definition.Declared;
import io.discovery.localstate.definition.DeclaredId;
import io.discovery.localstate.definition.DefinitionPermissions;
import io.discovery.localstate.explanation.ExplanationInput;
import io.discovery.localstate.parser.DefinitionParser;
import io.discovery.localstate.parser.ParseResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Finds the lines of definition files that belong to an explanation. Blocks. */
final class DefinitionFiles {
  /** Most files that are read for one request; of further files only the paths are searched. */
  private static final int MAX_READ = 200;

  /** Largest file that is read, 1 MiB. */
  private static final long LARGEST = 1 << 20;

  private DefinitionFiles() {}

  /** The files that declare the service or its checks, and all files with refused definitions. */
  static List<ExplanationInput.File> relevantTo(
      String service,
      ServiceReport report,
      SortedMap<String, List<Problem>> refused,
      FileFormat format) {
    Set<String> paths = new TreeSet<>();
    for (ServiceReport.Declared declared : report.declared()) {
      if (declared.owner() instanceof Owner.File file) {
        paths.add(file.path());
      }
      declared.checks().forEach(each -> paths.add(each.file()));
    }
    paths.remove("");
    paths.addAll(refused.keySet());
    // The characters around the name matter: "web" is not in "webmail" or "web-old".
    Pattern name =
        Pattern.compile(
            "(?<![\\p{Alnum}_-])" + Pattern.quote(service) + "(?![\\p{Alnum}_-])",
            Pattern.CASE_INSENSITIVE);
    List<ExplanationInput.File> files = new ArrayList<>();
    for (String path : paths) {
      byte[] content = files.size() < MAX_READ ? read(path) : new byte[0];
      boolean mentioned =
          name.matcher(path.substring(path.lastIndexOf('/') + 1)).find()
              || name.matcher(new String(content, StandardCharsets.UTF_8)).find();
      files.add(
          new ExplanationInput.File(
              path,
              locations(path, content, format),
              refused.getOrDefault(path, List.of()),
              mentioned));
    }
    return files;
  }

  private static byte[] read(String path) {
    try {
      Path file = Path.of(path);
      return Files.isRegularFile(file) && Files.size(file) <= LARGEST
          ? Files.readAllBytes(file)
          : new byte[0];
    } catch (IOException | InvalidPathException e) {
      return new byte[0]; // the agent has already logged files that it cannot read
    }
  }

  private static Map<DeclaredId, Declared.Location> locations(
      String path, byte[] content, FileFormat format) {
    return DefinitionParser.file(path, content, format, List.of(), DefinitionPermissions.FULL)
            instanceof ParseResult.Accepted<Declared> accepted
        ? accepted.value().locations()
        : Map.of();
  }
}
