package io.discovery.snapshots;

import io.discovery.os.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The names of the snapshots that a server has written into a directory. Only these are ever
 * removed: one that an operator has copied back for a restore has a name of the same form, and is
 * usually the oldest. The list is in that directory, so that it outlasts the loss of the data. Used
 * by one thread; the methods block.
 */
final class OwnSnapshots {
  static final String NAME = ".automatic";

  private final Path file;

  OwnSnapshots(Path directory) {
    file = directory.resolve(NAME);
  }

  /** Those of the stored snapshots that the server has written. Forgets the ones that are gone. */
  List<StoredSnapshot> among(List<StoredSnapshot> stored, String cluster) throws IOException {
    boolean listed = Files.exists(file);
    Set<String> names = read();
    // Up to version 0.3.0, servers kept no list.
    List<StoredSnapshot> own =
        stored.stream()
            .filter(each ->
                listed
                    ? names.contains(each.name())
                    : each.verified() && each.cluster().equals(cluster))
            .toList();
    if (own.size() != names.size()) {
      write(own.stream().map(StoredSnapshot::name).toList());
    }
    return own;
  }

  void add(String name) throws IOException {
    Set<String> names = read();
    names.add(name);
    write(names);
  }

  void forget(List<String> removed) throws IOException {
    Set<String> names = read();
    if (names.removeAll(Set.copyOf(removed))) {
      write(names);
    }
  }

  private Set<String> read() throws IOException {
    return new TreeSet<>(
        Files.exists(file) ? Files.readAllLines(file, StandardCharsets.ISO_8859_1) : List.of());
  }

  private void write(Collection<String> names) throws IOException {
    PrivateFile.replace(file, String.join("\n", names).getBytes(StandardCharsets.ISO_8859_1));
  }
}
