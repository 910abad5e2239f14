package io.discovery.localstate.explanation;

import io.discovery.catalog.queries.QuerySelection;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FoldedNames;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to explain why a service is answered or not.
 *
 * @param service name of the service
 * @param tag tag that instances must have; empty for any
 * @param node limits the explanation to instances on this node; empty for all nodes
 * @param datacenter datacenter; empty for that of the agent
 * @param query the labels before {@code .query} if the name is that of a prepared query; else empty
 * @param selection what that query selects, once it is resolved; it also sets {@code service}
 */
public record ExplanationRequest(
    String service,
    String tag,
    String node,
    String datacenter,
    String query,
    @Nullable QuerySelection selection) {
  private static final String SERVICE = ".service.";
  private static final String QUERY = ".query.";

  /** A request for a service. */
  public ExplanationRequest(String service, String tag, String node, String datacenter) {
    this(service, tag, node, datacenter, "", null);
  }

  /**
   * Reads a service's name or a full DNS name, such as {@code blue.web.service.home.consul} or
   * {@code db.query.consul}, because users often have only the name that they have looked up. As in
   * DNS, the rightmost keyword before the domain decides.
   *
   * @param domains the DNS domains of the agent, such as {@code consul.}
   */
  public static ExplanationRequest of(String text, String node, List<String> domains) {
    String name = withoutDot(text);
    String relative = withoutDomain(name, domains);
    int ofService = FoldedNames.fold(relative).lastIndexOf(SERVICE);
    int ofQuery = FoldedNames.fold(relative).lastIndexOf(QUERY);
    if (ofQuery > Math.max(0, ofService)) {
      String datacenter = withoutDot(relative.substring(ofQuery + QUERY.length()));
      String labels = FoldedNames.fold(relative.substring(0, ofQuery));
      return new ExplanationRequest("", "", node, datacenter, labels, null);
    }
    if (ofService <= 0) {
      return new ExplanationRequest(name, "", node, "");
    }
    String datacenter = withoutDot(relative.substring(ofService + SERVICE.length()));
    String before = relative.substring(0, ofService);
    int last = before.lastIndexOf('.');
    String service = before.substring(last + 1);
    String tag = last < 0 ? "" : before.substring(0, last);
    if (tag.startsWith("_") && service.startsWith("_")) {
      // RFC 2782: _web._tcp; any other protocol is a tag
      boolean protocol = service.equals("_tcp") || service.equals("_udp");
      return new ExplanationRequest(
          tag.substring(1), protocol ? "" : service.substring(1), node, datacenter);
    }
    return new ExplanationRequest(service, tag, node, datacenter);
  }

  /** The name up to the dot before its longest domain; all of it if it is in none. */
  private static String withoutDomain(String name, List<String> domains) {
    int end = name.length();
    for (String domain : domains) {
      String suffix = withoutDot(domain);
      if (FoldedNames.fold(name).endsWith("." + FoldedNames.fold(suffix))) {
        end = Math.min(end, name.length() - suffix.length());
      }
    }
    return name.substring(0, end);
  }

  private static String withoutDot(String name) {
    return name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
  }

  /** Whether the service has the requested tag, or none is requested. */
  boolean matchesTag(Service instance) {
    String wanted = FoldedNames.fold(tag);
    return wanted.isEmpty()
        || instance.tags().stream().map(FoldedNames::fold).anyMatch(wanted::equals);
  }

  /** The same request with the tag and datacenter of separate parameters, where given. */
  public ExplanationRequest with(String otherTag, String otherDatacenter) {
    return new ExplanationRequest(
        service,
        otherTag.isEmpty() ? tag : otherTag,
        node,
        otherDatacenter.isEmpty() ? datacenter : otherDatacenter,
        query,
        selection);
  }

  /** The request for the instances of one datacenter that a prepared query selects. */
  public ExplanationRequest selecting(QuerySelection resolved, String in) {
    return new ExplanationRequest(resolved.service(), tag, node, in, query, resolved);
  }
}
