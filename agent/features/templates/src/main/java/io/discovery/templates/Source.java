package io.discovery.templates;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A selection from the catalog of one datacenter.
 *
 * @param name of the service, query, key or prefix
 * @param datacenter empty for the agent's own
 * @param healthy whether only the instances count that DNS answers
 * @param minInstances with fewer, the file stays as it is
 */
record Source(
    Kind kind,
    String name,
    String datacenter,
    List<String> tags,
    String filter,
    boolean healthy,
    int minInstances) {

  /** What is selected. The names in lower case are keys of a declaration. */
  enum Kind {
    SERVICE,
    QUERY,
    NODES,
    KEY,
    PREFIX;

    String key() {
      return name().toLowerCase(Locale.ROOT);
    }

    boolean hasInstances() {
      return this == SERVICE || this == QUERY;
    }
  }

  /** The sources of one request, by name. */
  record Request(Map<String, Source> sources) {}

  /** What the sources of a request have at one index. */
  record Answer(long index, Map<String, Found> found) {}

  /** What one source has, sorted; a query that does not exist has a problem. */
  record Found(List<Member> members, List<Key> keys, String problem) {}

  /** An instance, or a node, which has no id, port or tags. */
  record Member(
      String node,
      String id,
      String service,
      String address,
      int port,
      int weight,
      List<String> tags,
      Map<String, String> meta,
      Map<String, String> nodeMeta) {

    /** Address and port, with an IPv6 address in brackets. */
    String endpoint() {
      return (address.contains(":") ? "[" + address + "]" : address) + ":" + port;
    }

    /** Its name for a person; text of other machines stays on one line. */
    String label() {
      return Escape.WORD.apply(node) + "/" + Escape.WORD.apply(id);
    }
  }

  /** A key with its value as text. */
  record Key(String key, String value) {}
}
