package io.discovery.cli.acl;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.model.AclJson.Link;
import io.discovery.catalog.acl.AclPolicy;
import io.discovery.catalog.acl.AclToken;
import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.Response;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The three kinds of ACL objects, and the requests that they have in common. */
enum AclKind {
  POLICY("Policy", "policies", "ID"),
  ROLE("Role", "roles", "ID"),
  TOKEN("Token", "tokens", "AccessorID");

  private static final int UUID_LENGTH = 36;

  private record Identified(String id, String accessorId) {}

  private final String label;
  private final String plural;
  private final String idKey;

  AclKind(String label, String plural, String idKey) {
    this.label = label;
    this.plural = plural;
    this.idKey = idKey;
  }

  private String singular() {
    return label.toLowerCase(Locale.ROOT);
  }

  String path() {
    return "/v1/acl/" + singular();
  }

  String path(String id) {
    return path() + "/" + PercentEncoding.encode(id);
  }

  Response list(ApiClient client) {
    return client.get("/v1/acl/" + plural);
  }

  /**
   * The full id for a unique prefix of it. Messages omit the prefix, which may be a secret by
   * mistake.
   */
  String id(ApiClient client, String prefix) {
    if (prefix.isEmpty()) {
      throw new ApiException(
          "Specify the %s with -id%s.".formatted(singular(), this == TOKEN ? "" : " or -name"));
    }
    if (this == TOKEN && prefix.equals("anonymous")) {
      return AclToken.ANONYMOUS_ID;
    }
    if (this == POLICY && prefix.equals("global-management")) {
      return AclPolicy.MANAGEMENT_ID;
    }
    if (this == POLICY && prefix.equals(AclPolicy.READ_ONLY_NAME)) {
      return AclPolicy.READ_ONLY_ID;
    }
    if (prefix.length() == UUID_LENGTH) {
      return prefix;
    }
    List<String> ids =
        list(client).list(Identified.class).stream()
            .map(each -> this == TOKEN ? each.accessorId() : each.id())
            .filter(each -> each.startsWith(prefix))
            .toList();
    if (ids.size() != 1) {
      throw new ApiException(
          ("%d %s have an %s with this prefix; copy the full ID from `discovery acl %s" + " list`.")
              .formatted(ids.size(), plural, idKey, singular()));
    }
    return ids.getFirst();
  }

  /** The id that the options {@code -id} and {@code -name} select; {@code -id} has precedence. */
  String id(ApiClient client, String prefix, @Nullable String name) {
    return !prefix.isEmpty() || name == null
        ? id(client, prefix)
        : get(client, path("name") + "/" + PercentEncoding.encode(name), "name \"" + name + "\"")
            .as(Identified.class)
            .id();
  }

  Response read(ApiClient client, String id) {
    return get(client, path(id), "this " + idKey);
  }

  /** Reads a token with its policies and roles. */
  Response readExpanded(ApiClient client, String id) {
    return get(client, path(id) + "?expanded", "this " + idKey);
  }

  private Response get(ApiClient client, String path, String selector) {
    Response answer = client.send("GET", path);
    if (answer.status() == 404) {
      throw new ApiException(
          "%s not found with %s; see `discovery acl %s list`."
              .formatted(label, selector, singular()));
    }
    return answer.ok();
  }

  void delete(ApiClient client, String id, PrintWriter out) {
    client.delete(path(id));
    out.println(label + " \"" + id + "\" deleted successfully");
  }

  /** The links to objects of this kind, for the body of a token or role. */
  List<Link> links(ApiClient client, List<String> names, List<String> idPrefixes) {
    return Stream.concat(
            names.stream().map(name -> new Link("", name)),
            idPrefixes.stream().map(prefix -> new Link(id(client, prefix), "")))
        .toList();
  }
}
