package io.discovery.api;

import io.discovery.api.http.Route;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the routes of a path as Go's {@code ServeMux} does, on which clients of Consul rely: those
 * of the same pattern, or else those of the longest matching pattern that ends in a slash.
 * Immutable.
 */
final class RouteMatcher {
  /**
   * The routes of one pattern.
   *
   * @param allow the methods, as in the header {@code Allow}
   */
  record Endpoint(String pattern, List<Route> rows, String allow) {
    /** The route for that method, or null. */
    @Nullable Route row(String method) {
      for (Route row : rows) {
        if (row.method().isEmpty() || row.method().equals(method)) {
          return row;
        }
      }
      return null;
    }
  }

  private final Map<String, Endpoint> endpoints = new HashMap<>();

  /** The patterns below which there is one with a star. */
  private final Set<String> starred = new HashSet<>();

  private final int longest;

  RouteMatcher(List<Route> rows) {
    Map<String, List<Route>> byPattern = new HashMap<>();
    int length = 0;
    for (Route row : rows) {
      byPattern.computeIfAbsent(row.pattern(), pattern -> new ArrayList<>()).add(row);
      int star = row.pattern().indexOf('*');
      if (star >= 0) {
        starred.add(row.pattern().substring(0, star));
      }
      length = Math.max(length, row.pattern().length());
    }
    for (Map.Entry<String, List<Route>> entry : byPattern.entrySet()) {
      String pattern = entry.getKey();
      endpoints.put(pattern, new Endpoint(pattern, entry.getValue(), allow(entry.getValue())));
    }
    longest = length;
  }

  private static String allow(List<Route> rows) {
    StringBuilder methods = new StringBuilder("OPTIONS");
    for (Route row : rows) {
      methods.append(',').append(row.method());
    }
    return methods.toString();
  }

  /** The endpoint of a decoded path, or null. */
  @Nullable Endpoint find(String path) {
    Endpoint exact = endpoints.get(path);
    if (exact != null) {
      return exact;
    }
    int slash = path.lastIndexOf('/', longest);
    while (slash > 0) {
      Endpoint prefix = endpoints.get(path.substring(0, slash + 1));
      if (prefix != null) {
        int last = path.lastIndexOf('/');
        return last > slash && starred.contains(prefix.pattern())
            ? endpoints.getOrDefault(prefix.pattern() + "*" + path.substring(last), prefix)
            : prefix;
      }
      slash = path.lastIndexOf('/', slash - 1);
    }
    return null;
  }

  /** Whether the path would have an endpoint with a slash at its end. */
  boolean lacksSlash(String path) {
    return endpoints.containsKey(path + "/");
  }
}
