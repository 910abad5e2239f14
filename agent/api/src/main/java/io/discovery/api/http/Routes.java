package io.discovery.api.http;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects the table of routes. The methods of a pattern are named in the header {@code Allow} in
 * the order of their rows. Each row has a line in docs/reference/routes.md, and an entry in its
 * module's {@code src/main/openapi}.
 */
public final class Routes {
  private final List<Route> rows;
  private final String prefix;
  private final Route.Scope scope;

  private Routes(List<Route> rows, String prefix, Route.Scope scope) {
    this.rows = rows;
    this.prefix = prefix;
    this.scope = scope;
  }

  /** The rows of all these groups. */
  public static List<Route> of(List<? extends Endpoints> groups) {
    Routes routes = new Routes(new ArrayList<>(), "", Route.Scope.AGENT);
    groups.forEach(each -> each.addTo(routes));
    return List.copyOf(routes.rows);
  }

  /** Adds rows whose patterns begin with the prefix. */
  public Routes at(String prefix, Route.Scope scope) {
    return new Routes(rows, prefix, scope);
  }

  /** Adds rows with the same prefix and another scope. */
  public Routes in(Route.Scope other) {
    return at(prefix, other);
  }

  /** A GET that reads the catalog, with blocking queries and cached answers. */
  public Routes read(String path, Permission permission, Route.Reading reading, String docs) {
    return add("GET", path, permission, new Route.Action.Read(reading), docs);
  }

  public Routes get(String path, Permission permission, Route.Handler handler, String docs) {
    return call("GET", path, permission, handler, docs);
  }

  public Routes put(String path, Permission permission, Route.Handler handler, String docs) {
    return call("PUT", path, permission, handler, docs);
  }

  public Routes post(String path, Permission permission, Route.Handler handler, String docs) {
    return call("POST", path, permission, handler, docs);
  }

  public Routes delete(String path, Permission permission, Route.Handler handler, String docs) {
    return call("DELETE", path, permission, handler, docs);
  }

  /** A row for the method, or for any method if that is empty. */
  public Routes call(
      String method, String path, Permission permission, Route.Handler handler, String docs) {
    return add(method, path, permission, new Route.Action.Call(handler), docs);
  }

  /** Endpoints of Consul that do not exist in this product; the answer gives the reason. */
  public Routes absent(int status, String why, String... paths) {
    for (String path : paths) {
      in(Route.Scope.AGENT)
          .add("", path, Permission.NONE, new Route.Action.Absent(status, why), why);
    }
    return this;
  }

  /** Lets the last row accept {@code ?filter=} on elements of this type. */
  public Routes filtered(Class<? extends Record> elements) {
    return changeLast(elements, rows.getLast().headers());
  }

  /** Lets client agents forward these headers with the requests of the last row. */
  public Routes forwarding(List<String> headers) {
    return changeLast(rows.getLast().elements(), headers);
  }

  private Routes changeLast(@Nullable Class<? extends Record> elements, List<String> headers) {
    Route row = rows.removeLast();
    rows.add(
        new Route(
            row.method(),
            row.pattern(),
            row.permission(),
            row.scope(),
            row.action(),
            elements,
            headers,
            row.docs()));
    return this;
  }

  private Routes add(
      String method, String path, Permission permission, Route.Action action, String docs) {
    rows.add(new Route(method, prefix + path, permission, scope, action, null, List.of(), docs));
    return this;
  }
}
