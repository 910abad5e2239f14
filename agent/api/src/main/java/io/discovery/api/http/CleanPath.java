package io.discovery.api.http;

import java.util.ArrayList;
import java.util.List;

/**
 * The canonical form of a path, as in Go's {@code ServeMux}, on which clients of Consul rely: no
 * segment is empty, {@code .} or {@code ..}. So no two paths name the same key or service, and
 * every key that can be created can be requested.
 */
public final class CleanPath {
  private CleanPath() {}

  /** The canonical form of a decoded path; the same string if the path is canonical. */
  public static String of(String path) {
    if (!path.contains("//") && !path.contains("/.")) {
      return path;
    }
    List<String> kept = new ArrayList<>();
    for (String segment : path.split("/", -1)) {
      switch (segment) {
        case "", "." -> {}
        case ".." -> {
          if (!kept.isEmpty()) {
            kept.removeLast();
          }
        }
        default -> kept.add(segment);
      }
    }
    boolean below = path.endsWith("/") && !kept.isEmpty();
    return "/" + String.join("/", kept) + (below ? "/" : "");
  }
}
