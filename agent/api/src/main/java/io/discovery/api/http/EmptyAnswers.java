package io.discovery.api.http;

import io.discovery.acl.Caller;
import io.discovery.acl.Emptied;
import io.discovery.acl.Grant;
import io.discovery.acl.Requirement;
import io.discovery.acl.Visibility;
import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.Topic;
import io.discovery.catalog.acl.AclToken;
import io.discovery.catalog.acl.Hidden;
import org.jspecify.annotations.Nullable;

/**
 * Tells client and operator when an answer is empty for lack of a permission. Only the permissions
 * decide what the client is told, never the data, so it does not learn whether something hidden
 * exists.
 */
public final class EmptyAnswers {
  /** Marks such an answer where Consul's header for filtered results cannot. */
  public static final String HEADER = "X-Discovery-Hidden-By-ACLs";

  private EmptyAnswers() {}

  /** Marks and records the answer about a topic, or refuses the request. */
  public static void check(
      HttpExchange exchange, CatalogAccess catalog, Topic topic, @Nullable Emptied emptied) {
    if (catalog.hidden(topic) != Hidden.NO) {
      mark(exchange);
    }
    Grant grant = exchange.grant();
    if (grant.accessor().isEmpty()) {
      return;
    }
    Requirement lacking = Visibility.lacking(topic, grant.effective());
    if (lacking == null && emptied == null) {
      return;
    }
    Caller caller = exchange.request().caller();
    boolean anonymous = grant.accessor().equals(AclToken.ANONYMOUS_ID);
    if (anonymous && caller instanceof Caller.Remote && lacking instanceof Requirement.Any) {
      // The client may rely on its agent's default token, which is not sent to other datacenters.
      exchange.require(lacking);
    }
    // A copy was filtered before it arrived.
    if (lacking != null && (anonymous || catalog.ageMillis().isPresent())) {
      mark(exchange);
    }
    String client =
        caller + (anonymous ? " without a token" : " with the token " + grant.accessor());
    exchange.access().recorder(client, lacking, emptied).run();
  }

  private static void mark(HttpExchange exchange) {
    if (!exchange.response().isOver()) {
      exchange.response().putHeader(HEADER, "true");
    }
  }
}
