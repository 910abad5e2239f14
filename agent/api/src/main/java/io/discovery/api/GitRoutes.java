package io.discovery.api;

import java.util.List;

/** The rows of {@link Routes} below {@code /v1/git}. */
final class GitRoutes {
  private GitRoutes() {}

  static List<Route> table(HttpApi.Dependencies of) {
    LeaderRelay leader = new LeaderRelay(of.servers(), of.info().identity().nodeName());
    GitEndpoints git = new GitEndpoints(of.git(), of.catalog(), leader);
    Permission read = Permission.KEY_READ;
    Permission write = Permission.KEY_WRITE;
    return List.of(
        row("GET", "status", read, git::status, "Git sources of keys."),
        row("GET", "diff/", read, git::diff, "What the newest commit would change."),
        row("GET", "history/", read, git::history, "Earlier values of a key."),
        row("PUT", "sync/", write, git::sync, "Fetches now."),
        row("PUT", "accept/", write, git::accept, "Applies a commit that waits."),
        row("PUT", "reset/", write, git::reset, "Undoes edits by hand."),
        row("DELETE", "source/", write, git::forget, "Removes a source, not its keys."),
        row("POST", "webhook/", Permission.NONE, git::webhook, "Fetches, by a secret."));
  }

  private static Route row(
      String method, String path, Permission permission, Route.Handler handler, String docs) {
    return Route.call(method, "/v1/git/" + path, permission, Route.Scope.CLUSTER, handler, docs);
  }
}
