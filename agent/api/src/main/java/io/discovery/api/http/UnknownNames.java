package io.discovery.api.http;

import io.discovery.acl.Requirement;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.localstate.explanation.ExplanationRequest;
import io.discovery.localstate.explanation.NearNames;
import java.util.Collection;
import java.util.List;

/**
 * Notes for an empty answer, which must not pass for "nothing has happened" or "nothing is healthy"
 * if the name is wrong. Such a name is not refused, because it may have existed. The caller has
 * checked that the client may read it.
 */
public record UnknownNames(HttpExchange exchange, Registry registry) {
  /** No note if the name is empty or registered. */
  public List<String> ofService(String name) {
    if (name.isEmpty() || registry.services().containsKey(FoldedNames.fold(name))) {
      return List.of();
    }
    if (registry.findNode(name) != null
        && exchange.grant().effective().allows(Requirement.read(Resource.NODE, name))) {
      return List.of(
          "No service \"" + name + "\" is registered now; that is the name of a machine.");
    }
    String outsideDns = ExplanationRequest.of(name, "", List.of()).service();
    return note(Resource.SERVICE, "service", name, outsideDns, registry.services().keySet());
  }

  /** No note if the name is empty or registered. */
  public List<String> ofNode(String name) {
    if (name.isEmpty() || registry.findNode(name) != null) {
      return List.of();
    }
    return note(Resource.NODE, "machine", name, name, registry.nodes().keySet());
  }

  private List<String> note(
      Resource resource, String kind, String name, String similar, Collection<String> all) {
    List<String> readable =
        all.stream()
            .filter(each -> exchange.grant().effective().allows(Requirement.read(resource, each)))
            .toList();
    List<String> near = NearNames.of(similar, readable);
    String end = near.isEmpty() ? "." : "; did you mean " + String.join(" or ", near) + "?";
    return List.of("No " + kind + " \"" + name + "\" is registered now" + end);
  }
}
