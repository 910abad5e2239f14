package io.discovery.localstate.explanation;

import io.discovery.catalog.FoldedNames;
import java.util.List;

/**
 * A request to explain why a service is answered or not.
 *
 * @param service name of the service
 * @param tag tag that instances must have; empty for any
 * @param node limits the explanation to instances on this node; empty for all nodes
 * @param datacenter datacenter; empty for that of the agent
 */
public record ExplanationRequest(String service, String tag, String node, String datacenter) {
  private static final String WORD = ".service.";

  /**
   * Reads a service's name or a full DNS name, such as {@code blue.web.service.home.consul},
   * because users often have only the name of their DNS query.
   *
   * @param domains the DNS domains of the agent, such as {@code consul.}
   */
  public static ExplanationRequest of(String text, String node, List<String> domains) {
    String name = withoutDot(text);
    int word = FoldedNames.fold(name).indexOf(WORD);
    if (word <= 0) {
      return new ExplanationRequest(name, "", node, "");
    }
    String before = name.substring(0, word);
    int last = before.lastIndexOf('.');
    String service = before.substring(last + 1);
    String tag = last < 0 ? "" : before.substring(0, last);
    if (tag.startsWith("_") && service.startsWith("_")) {
      // RFC 2782: _web._tcp; any other protocol is a tag
      boolean protocol = service.equals("_tcp") || service.equals("_udp");
      return new ExplanationRequest(
          tag.substring(1),
          protocol ? "" : service.substring(1),
          node,
          datacenter(name.substring(word + WORD.length()), domains));
    }
    return new ExplanationRequest(
        service, tag, node, datacenter(name.substring(word + WORD.length()), domains));
  }

  /** The part between {@code .service.} and the domain. */
  private static String datacenter(String after, List<String> domains) {
    for (String domain : domains) {
      String end = withoutDot(domain);
      if (after.equalsIgnoreCase(end)) {
        return "";
      }
      if (FoldedNames.fold(after).endsWith("." + FoldedNames.fold(end))) {
        return after.substring(0, after.length() - end.length() - 1);
      }
    }
    return after;
  }

  private static String withoutDot(String name) {
    return name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
  }

  /** The same request with the tag and datacenter of separate parameters, where given. */
  public ExplanationRequest with(String otherTag, String otherDatacenter) {
    return new ExplanationRequest(
        service,
        otherTag.isEmpty() ? tag : otherTag,
        node,
        otherDatacenter.isEmpty() ? datacenter : otherDatacenter);
  }
}
