package io.discovery.api;

import io.discovery.backend.CatalogAccess;
import java.util.ArrayList;
import java.util.List;

/** The rows of {@link Routes} below {@code /v1/acl/}. */
final class AclRoutes {
  private static final String NO_LOGIN =
      "auth methods, binding rules, login and logout are not supported: a Puppet certificate needs"
          + " no login; for other clients, use `discovery acl token create` and `delete`";
  private static final String NO_LEGACY =
      "the legacy ACL API is not supported: put the rules into a policy (/v1/acl/policy) and link"
          + " it to a token (/v1/acl/token)";

  private final List<Route> rows = new ArrayList<>();

  private AclRoutes() {}

  static List<Route> table(CatalogAccess catalog) {
    AclRoutes routes = new AclRoutes();
    routes.reads(new AclReads(catalog));
    routes.writes(new AclWrites(catalog));
    routes.absent(
        NO_LOGIN,
        "login",
        "logout",
        "auth-method",
        "auth-method/",
        "binding-rule",
        "binding-rule/");
    routes.absent(NO_LEGACY, "create", "update", "destroy/", "info/", "clone/", "list", "rules/");
    routes.absent("no such ACL endpoint: see docs/acl.md", "");
    return routes.rows;
  }

  private void reads(AclReads reads) {
    add(
        "GET",
        "token/self",
        Permission.NONE,
        new Route.Action.Call(reads::self),
        "The token of the request.");
    read("replication", AclReads::replication, "Always off.");
    read("token/", AclReads::token, "A token without its secret.");
    read("tokens", AclReads::tokens, "All tokens.");
    read("policy/", AclReads::policyById, "A policy.");
    read("policy/name/", AclReads::policyByName, "A policy by name.");
    read("policies", AclReads::policies, "All policies.");
    read("role/", AclReads::roleById, "A role.");
    read("role/name/", AclReads::roleByName, "A role by name.");
    read("roles", AclReads::roles, "All roles.");
    read("auth-methods", AclReads::emptyList, "Always empty.");
    read("binding-rules", AclReads::emptyList, "Always empty.");
  }

  private void writes(AclWrites writes) {
    add(
        "PUT",
        "bootstrap",
        Permission.ACL_BOOTSTRAP,
        new Route.Action.Call(writes::bootstrap),
        "Creates the first management token.");
    write("PUT", "token", writes::putToken, "Creates a token.");
    write("PUT", "token/", writes::putToken, "Updates or clones a token.");
    write("DELETE", "token/", writes::deleteToken, "Deletes a token.");
    write("PUT", "policy", writes::putPolicy, "Creates a policy.");
    write("PUT", "policy/", writes::putPolicy, "Updates a policy.");
    write("DELETE", "policy/", writes::deletePolicy, "Deletes a policy.");
    write("PUT", "role", writes::putRole, "Creates a role.");
    write("PUT", "role/", writes::putRole, "Updates a role.");
    write("DELETE", "role/", writes::deleteRole, "Deletes a role.");
  }

  private void absent(String why, String... paths) {
    for (String path : paths) {
      add("", path, Permission.NONE, new Route.Action.Absent(404, why), why);
    }
  }

  private void read(String path, Route.Reading reading, String docs) {
    add("GET", path, Permission.ACL_READ, new Route.Action.Read(reading), docs);
  }

  private void write(String method, String path, Route.Handler handler, String docs) {
    add(method, path, Permission.ACL_WRITE, new Route.Action.Call(handler), docs);
  }

  private void add(
      String method, String path, Permission permission, Route.Action action, String docs) {
    Route.Scope scope =
        action instanceof Route.Action.Absent ? Route.Scope.AGENT : Route.Scope.CLUSTER;
    rows.add(new Route(method, "/v1/acl/" + path, permission, scope, action, null, docs));
  }
}
