package io.discovery.agent.watches;

import io.discovery.access.Credential;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;

/**
 * One configured watch.
 *
 * @param scope which agents run its handler
 * @param token with which it reads; its secret is empty for the agent's own permissions
 */
public record Watch(WatchQuery view, Handler handler, Scope scope, Credential.Token token) {
  /** A watch with the agent's own permissions. */
  public Watch(WatchQuery view, Handler handler, Scope scope) {
    this(view, handler, scope, new Credential.Token(""));
  }

  /** Which agents run a handler. */
  public enum Scope {
    /** Every agent that has the watch. */
    AGENT,
    /** One of them for each change. */
    CLUSTER
  }

  /** What runs after a change. */
  public sealed interface Handler {
    /** Longest time that it may take. */
    Duration timeout();

    /** A program, with the new data on its standard input. */
    record Script(List<String> args, Duration timeout) implements Handler {
      public Script {
        args = List.copyOf(args);
      }
    }

    /**
     * A request with the new data as its body.
     *
     * @param header values by name
     * @param tlsSkipVerify whether certificates are not verified
     */
    record Http(
        String url,
        String method,
        SortedMap<String, List<String>> header,
        Duration timeout,
        boolean tlsSkipVerify)
        implements Handler {}
  }

  /**
   * Equal for the same watch on all agents, different for any other watch. It is part of keys in
   * the key/value store, so agents of different versions must compute the same id: the text must
   * not depend on the names of classes that may be renamed.
   */
  String id() {
    String query = "View[type=" + view.type() + ", target=" + view.target() + "]";
    return ChangeDetector.digest(query + " " + handler).substring(0, 16);
  }

  /** The watched data, for log lines. */
  String title() {
    String target = view.target();
    boolean bare = target.endsWith("?");
    return view.type().text() + " " + (bare ? target.substring(0, target.length() - 1) : target);
  }
}
