package io.discovery.watches;

import io.discovery.acl.Credential;
import io.discovery.document.secret.CommandLine;
import io.discovery.document.secret.Headers;
import io.discovery.document.url.HttpUrl;
import java.time.Duration;

/**
 * One configured watch.
 *
 * @param scope which agents run its handler
 * @param token with which it reads; its secret is empty for the agent's own permissions
 */
public record Watch(WatchQuery view, Handler handler, Scope scope, Credential.Token token) {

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
    record Script(CommandLine command, Duration timeout) implements Handler {}

    /**
     * A request with the new data as its body.
     *
     * @param tlsSkipVerify whether certificates are not verified
     */
    record Http(HttpUrl url, String method, Headers header, Duration timeout, boolean tlsSkipVerify)
        implements Handler {}
  }

  /**
   * Equal for the same watch on all agents, different for any other watch. It is part of keys in
   * the key/value store, so agents of different versions must compute the same id: the text must
   * not depend on the names of classes that may be renamed.
   */
  String id() {
    String query = "View[type=" + view.type() + ", target=" + view.target() + "]";
    return ChangeDetector.digest(query + " " + describe(handler)).substring(0, 16);
  }

  private static String describe(Handler handler) {
    return switch (handler) {
      case Handler.Script(CommandLine command, Duration timeout) ->
          "Script[args=" + command.reveal() + ", timeout=" + timeout + "]";
      case Handler.Http(
              HttpUrl url,
              String method,
              Headers header,
              Duration timeout,
              boolean any) ->
          "Http[url=%s, method=%s, header=%s, timeout=%s, tlsSkipVerify=%s]"
              .formatted(url.written().reveal(), method, header.reveal(), timeout, any);
    };
  }

  /** The watched data, for log lines. */
  String title() {
    String target = view.target();
    boolean bare = target.endsWith("?");
    return view.type().text() + " " + (bare ? target.substring(0, target.length() - 1) : target);
  }
}
