package io.discovery.api.http;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A route: one row of the table of endpoints.
 *
 * @param method empty for any method
 * @param pattern a path; if it ends in a slash, it matches everything below. A star before its last
 *     segment stands for anything
 * @param permission permission that the caller needs
 * @param scope what the request refers to
 * @param elements element type of the answered list, if {@code ?filter=} can be applied to it
 * @param headers headers that a client agent forwards, besides the usual ones
 * @param docs description, in one line
 */
public record Route(
    String method,
    String pattern,
    Permission permission,
    Scope scope,
    Action action,
    @Nullable Class<? extends Record> elements,
    List<String> headers,
    String docs) {

  /**
   * What a request refers to, which determines whether the parameters {@code dc} and {@code ns}
   * apply.
   */
  public enum Scope {
    /** This agent; {@code dc} is ignored. */
    AGENT(false, false),
    /** Services and checks of this agent, which belong to a namespace in Consul Enterprise. */
    AGENT_OBJECTS(false, true),
    /**
     * Like {@link #AGENT_OBJECTS}, but the request may come from another agent as well, and costs
     * little. Any agent may send a read, whose parameter {@code node} names the node whose agent
     * answers. Only servers may send a write.
     */
    ANY_AGENT(false, true),
    /** The datacenter. */
    CLUSTER(true, false),
    /**
     * The datacenter, by commands or gossip alone: any agent can answer, whatever part of the
     * catalog it has.
     */
    CLUSTER_BY_COMMANDS(true, false),
    /** Objects in the datacenter's catalog, which belong to a namespace in Consul Enterprise. */
    CLUSTER_OBJECTS(true, true);

    private final boolean ofDatacenter;
    private final boolean namespaced;

    Scope(boolean ofDatacenter, boolean namespaced) {
      this.ofDatacenter = ofDatacenter;
      this.namespaced = namespaced;
    }

    /** Whether a request may be for another datacenter. */
    public boolean ofDatacenter() {
      return ofDatacenter;
    }

    /** Whether a namespace is refused instead of ignored. */
    public boolean namespaced() {
      return namespaced;
    }
  }

  /** How a request is answered. */
  public sealed interface Action {
    /** Reads the catalog, with blocking queries and the headers of one published state. */
    record Read(Reading reading) implements Action {}

    /** Calls a handler. */
    record Call(Handler handler) implements Action {}

    /** Answers with an error, because the endpoint does not exist in this product. */
    record Absent(int status, String why) implements Action {}
  }

  /** Converts a request to a read; refuses with {@link HttpProblem}. */
  public interface Reading {
    CatalogRead of(HttpExchange exchange);
  }

  /** Answers a request, at once or later; refuses with {@link HttpProblem}. */
  public interface Handler {
    void handle(HttpExchange exchange);
  }

  /** The part of a matching path that the pattern leaves open. */
  public String tail(String path) {
    int star = pattern.indexOf('*');
    if (star >= 0) {
      return path.substring(star, path.length() - (pattern.length() - star - 1));
    }
    return isPrefix() ? path.substring(pattern.length()) : "";
  }

  /** Whether the pattern matches everything below it. */
  public boolean isPrefix() {
    return pattern.length() > 1 && pattern.endsWith("/");
  }
}
