package io.discovery.catalog.queries;

import io.discovery.catalog.acl.AclToken;
import java.util.List;

/**
 * A stored selection of instances, which clients execute by its name or id.
 *
 * @param id a UUID in lower case
 * @param name may be empty; a template matches all names that begin with it
 * @param session the query is deleted when this session ends; empty: none
 * @param tokenHash {@link AclToken#hash} of the token whose permissions select the instances;
 *     empty: those of the client
 * @param ttl time to live of DNS records, as the client wrote it; empty: that of the service
 * @param ttlSeconds the same in whole seconds
 * @param file the file on the servers that declares the query; empty if it is from the API
 */
public record PreparedQuery(
    String id,
    String name,
    String session,
    String tokenHash,
    QueryTemplate template,
    QuerySelection selection,
    String ttl,
    int ttlSeconds,
    String file) {
  /** Longest name, characters: that of a name in DNS. */
  public static final int MAX_NAME = 255;

  /** Whether the query is executed with a token of its own. */
  public boolean hasToken() {
    return !tokenHash.isEmpty();
  }

  /** Whether a file declares the query, so that the API cannot change it. */
  public boolean isFromFile() {
    return !file.isEmpty();
  }

  /** Whether {@code query} rules apply. Any other query is protected by its secret id. */
  public boolean isNamed() {
    return !name.isEmpty() || template.enabled();
  }

  /** The same query with another id. */
  public PreparedQuery withId(String another) {
    return new PreparedQuery(
        another, name, session, tokenHash, template, selection, ttl, ttlSeconds, file);
  }

  /** The same query with another token. */
  public PreparedQuery withTokenHash(String another) {
    return new PreparedQuery(
        id, name, session, another, template, selection, ttl, ttlSeconds, file);
  }

  /** The query for a name that it matches: a template with its variables replaced. */
  public PreparedQuery rendered(String asked) {
    if (!template.enabled()) {
      return this;
    }
    QueryTemplate.Variables variables = template.variables(name, asked);
    QuerySelection rendered = selection.map((_, text) -> variables.interpolate(text));
    if (template.removeEmptyTags()) {
      List<String> tags = rendered.tags().stream().filter(tag -> !tag.isEmpty()).toList();
      rendered = rendered.withTags(tags);
    }
    return new PreparedQuery(
        id, name, session, tokenHash, template, rendered, ttl, ttlSeconds, file);
  }
}
