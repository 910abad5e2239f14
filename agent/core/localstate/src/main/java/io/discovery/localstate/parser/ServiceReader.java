package io.discovery.localstate.parser;

import static io.discovery.localstate.parser.ServiceKeys.ADDRESS;
import static io.discovery.localstate.parser.ServiceKeys.META;
import static io.discovery.localstate.parser.ServiceKeys.NAME;
import static io.discovery.localstate.parser.ServiceKeys.TAGS;

import io.discovery.catalog.alerts.Contacts;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.MaxUnavailable;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.ServiceAddress;
import io.discovery.catalog.registry.Weights;
import io.discovery.catalog.values.Addresses;
import io.discovery.document.Durations;
import io.discovery.document.Fields;
import io.discovery.document.Keys;
import io.discovery.document.Problems;
import io.discovery.document.Value;
import io.discovery.localstate.definition.AnnouncePolicy;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.DeclaredId;
import io.discovery.localstate.definition.DefinitionPermissions;
import io.discovery.localstate.definition.ServiceDefinition;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads one service definition. */
final class ServiceReader {
  private static final String RESERVED_META = "consul-";

  private ServiceReader() {}

  /** Where a definition comes from. */
  enum Origin {
    FILE,
    REQUEST,
    /** A request that the agent has stored in the format of files. */
    STORE
  }

  static ServiceDefinition read(
      Fields fields, DeclaredIds ids, DefinitionPermissions trust, Origin origin) {
    boolean overApi = origin == Origin.REQUEST;
    refuseMesh(fields);
    String name = fields.text(NAME.name(), "");
    if (name.isEmpty()
        && (!fields.has(NAME.name()) || fields.raw(NAME.name()) instanceof Value.Text)) {
      NAME.refuse(fields, "a service needs a name", "write \"name\": \"web\"");
    }
    NameRules.validate(fields, NAME.name(), name);
    NameRules.noticeUnlessDnsLabel(fields, NAME.name(), name);
    String given = fields.text(ServiceKeys.ID.name(), "");
    NameRules.validate(fields, ServiceKeys.ID.name(), given);
    String id = given.isEmpty() ? name : given;
    ids.claim(DeclaredId.service(id), fields);
    CheckReader.noticeWithoutEffect(
        fields, ServiceKeys.TOKEN.name(), "a token in a definition has no effect");
    List<String> tags = tags(fields, origin);
    String address = address(fields);
    int port = port(fields, overApi);
    Service service =
        new Service(
            id,
            name,
            tags,
            address,
            port,
            taggedAddresses(fields, new ServiceAddress(address, port)),
            meta(fields),
            weights(fields),
            ServiceKeys.ENABLE_TAG_OVERRIDE.bool(fields));
    AnnouncePolicy announce = announce(fields, overApi);
    return new ServiceDefinition(service, checks(fields, service, ids, trust, overApi), announce);
  }

  private static AnnouncePolicy announce(Fields fields, boolean overApi) {
    String given = fields.text(ServiceKeys.ANNOUNCE.name(), "");
    AnnouncePolicy announce =
        given.isEmpty() ? AnnouncePolicy.AT_ONCE : AnnouncePolicy.parse(given).orElse(null);
    if (announce == null) {
      ServiceKeys.ANNOUNCE.refuse(fields, "is not a known value", "write at_once or after_run");
      return AnnouncePolicy.AT_ONCE;
    }
    if (overApi && announce != AnnouncePolicy.AT_ONCE) {
      ServiceKeys.ANNOUNCE.refuse(
          fields,
          "only a definition file may set this value",
          "remove the key, and register the service only once it is listening");
    }
    return announce;
  }

  private static void refuseMesh(Fields fields) {
    for (DefinitionKey mesh : ServiceKeys.MESH) {
      Value value = fields.raw(mesh.name());
      if (value != null && (!value.isZero() || hasSidecar(value))) {
        mesh.refuse(fields, "service mesh is not supported", "remove it");
      }
    }
    String kind = ServiceKeys.KIND.text(fields);
    if (!kind.isEmpty() && !kind.equals(ServiceKeys.TYPICAL)) {
      ServiceKeys.KIND.refuse(fields, "service mesh is not supported", "remove it");
    }
    CheckReader.refuseTenancy(fields);
    CheckReader.noticeWithoutEffect(
        fields,
        ServiceKeys.SOCKET_PATH.name(),
        "has no effect, because only the proxies of a service mesh would use this socket");
    CheckReader.noticeWithoutEffect(
        fields,
        ServiceKeys.LOCALITY.name(),
        "answers do not prefer a region or zone, so this value has no effect");
  }

  /** Even an empty {@code sidecar_service} asks for a proxy. */
  private static boolean hasSidecar(Value connect) {
    return switch (connect) {
      case Value.Arr list -> list.items().stream().anyMatch(ServiceReader::hasSidecar);
      case Value.Obj object -> Fields.of(object, new Problems("")).has("sidecar_service");
      default -> false;
    };
  }

  /** The value of {@code port}, or the default one of {@code ports}. */
  static int port(Fields fields, boolean overApi) {
    int single = ServiceKeys.PORT.whole(fields, 0);
    List<Fields> named = fields.children(ServiceKeys.PORTS.name());
    // Clients of the API may send both; port is then what they expect of an older Consul.
    if (named.isEmpty() || (overApi && single != 0)) {
      return single;
    }
    List<Integer> defaults = new ArrayList<>();
    for (Fields each : named) {
      each.known(List.of(ServiceKeys.PORT_NAME.name()));
      int port = ServiceKeys.PORT.whole(each, 0);
      if (ServiceKeys.PORT_DEFAULT.bool(each)) {
        defaults.add(port);
      }
    }
    if (single != 0) {
      ServiceKeys.PORTS.refuse(fields, "cannot be combined with \"port\"", "remove one of the two");
    } else if (defaults.size() != 1) {
      ServiceKeys.PORTS.refuse(
          fields,
          "has " + defaults.size() + " default ports",
          "write \"default\": true in exactly one entry");
    } else if (named.size() > 1) {
      fields.notice(
          ServiceKeys.PORTS.name(),
          "only the default port is registered",
          "if clients need to look up another port, declare a separate service for it");
    }
    return defaults.isEmpty() ? single : defaults.getFirst();
  }

  /** Nomad registers a service again and again unless it gets the same tags back. */
  private static List<String> tags(Fields fields, Origin origin) {
    Collection<String> tags = origin == Origin.FILE ? new LinkedHashSet<>() : new ArrayList<>();
    for (String tag : fields.textList(TAGS.name())) {
      if (tag.length() > ServiceKeys.MAX_TAG) {
        TAGS.refuse(
            fields, "has a tag longer than " + ServiceKeys.MAX_TAG + " characters", "shorten it");
      } else if (origin == Origin.FILE && tag.isBlank()) {
        fields.notice(TAGS.name(), "contains an empty tag, which is ignored", "remove it");
      } else {
        tags.add(tag);
      }
    }
    if (tags.size() > ServiceKeys.MAX_TAGS) {
      TAGS.refuse(fields, "has " + tags.size() + " tags", "write at most " + ServiceKeys.MAX_TAGS);
    }
    return List.copyOf(tags);
  }

  private static String address(Fields fields) {
    String address = fields.text(ADDRESS.name(), "");
    switch (address) {
      case "0.0.0.0", "::", "[::]" ->
          ADDRESS.refuse(
              fields,
              "is a wildcard address, to which clients cannot connect",
              "write the address of the service, or remove the key to use the address of the node");
      default -> validateAddress(fields, address);
    }
    return address;
  }

  private static void validateAddress(Fields fields, String address) {
    if (address.length() > ServiceKeys.MAX_ADDRESS) {
      ADDRESS.refuse(
          fields,
          "is longer than " + ServiceKeys.MAX_ADDRESS + " characters",
          "write an IP address or a host name");
      return;
    }
    for (int i = 0; i < address.length(); i++) {
      char c = address.charAt(i);
      if (Character.isISOControl(c) || Character.isWhitespace(c)) {
        ADDRESS.refuse(fields, "is not an address", "write only an IP address or a host name");
        return;
      }
    }
    // Some clients of the HTTP API keep a URL or the path of a socket there.
    if (address.contains("/")) {
      fields.notice(
          ADDRESS.name(),
          "cannot be returned in DNS answers",
          "write only an IP address or a host name");
    }
  }

  private static SortedMap<String, ServiceAddress> taggedAddresses(
      Fields fields, ServiceAddress own) {
    SortedMap<String, ServiceAddress> addresses = new TreeMap<>();
    // As in Consul, an IP address is the default of the two roles of its family.
    InetAddress literal = Addresses.literal(own.address());
    if (literal != null && !own.address().startsWith("[")) {
      String family = literal instanceof Inet4Address ? "ipv4" : "ipv6";
      addresses.put("lan_" + family, own);
      addresses.put("wan_" + family, own);
    }
    fields
        .childrenByName(ServiceKeys.TAGGED_ADDRESSES.name())
        .forEach((role, one) ->
            addresses.put(role, new ServiceAddress(address(one), ServiceKeys.PORT.whole(one, 0))));
    return addresses;
  }

  private static SortedMap<String, String> meta(Fields fields) {
    SortedMap<String, String> meta = new TreeMap<>(fields.textMap(META.name()));
    DefinitionKey threshold = ServiceKeys.PROTECT_THRESHOLD;
    if (fields.has(threshold.name())) {
      // The threshold is stored as metadata, which catalogs of every version and all clients
      // support.
      meta.put(
          threshold.name(),
          Long.toString(fields.integer(threshold.name(), 0, 0, ServiceKeys.PERCENT)));
    }
    addRestartLimit(fields, meta);
    addContacts(fields, meta);
    if (meta.size() > ServiceKeys.MAX_META) {
      META.refuse(fields, "has " + meta.size() + " pairs", "write at most " + ServiceKeys.MAX_META);
    }
    meta.forEach((key, value) -> validateMeta(fields, key, value));
    return meta;
  }

  /** Like the threshold, the limit is stored as metadata. */
  private static void addRestartLimit(Fields fields, SortedMap<String, String> meta) {
    String key = MaxUnavailable.KEY;
    if (!fields.has(key)) {
      return;
    }
    ValueForm.Shape shape = ServiceKeys.RESTART_LIMIT;
    String limit =
        fields.raw(key) instanceof Value.Text text
            ? text.text()
            : Long.toString(fields.integer(key, 1, 1, MaxUnavailable.MAX_LIMIT));
    if (shape.fits(limit)) {
      meta.put(key, limit);
    } else {
      fields.refuse(key, shape.reason(), shape.remedy());
    }
  }

  /** Like the threshold, contacts are stored as metadata. */
  private static void addContacts(Fields fields, SortedMap<String, String> meta) {
    String key = ServiceKeys.CONTACT.name();
    List<String> contacts = fields.textList(key);
    if (contacts.size() > ServiceKeys.MAX_CONTACTS) {
      fields.refuse(
          key, "has " + contacts.size() + " entries", "write at most " + ServiceKeys.MAX_CONTACTS);
    } else if (!contacts.stream().allMatch(each -> each.matches(Contacts.ANY))) {
      fields.refuse(
          key,
          "has an entry that is neither a mail address nor the name of a channel",
          "write a list such as [\"ops@example.lan\"]");
    } else if (!contacts.isEmpty()) {
      meta.put(Contacts.META, String.join(",", contacts));
    }
  }

  private static void validateMeta(Fields fields, String key, String value) {
    if (!isMetaKey(key)) {
      META.refuse(
          fields,
          "has an invalid key",
          "use 1 to " + ServiceKeys.MAX_META_KEY + " letters, digits, - or _ in each key");
    } else if (key.startsWith(RESERVED_META)) {
      META.refuse(
          fields, "has a key with the reserved prefix \"" + RESERVED_META + "\"", "rename it");
    } else if (value.length() > ServiceKeys.MAX_META_VALUE) {
      META.refuse(
          fields,
          "has a value longer than "
              + ServiceKeys.MAX_META_VALUE
              + " characters for the key "
              + key,
          "shorten it");
    } else if (key.equals(InstanceSelection.THRESHOLD)) {
      validateThreshold(fields, value);
    }
  }

  /** An invalid threshold would otherwise be noticed only when it is needed. */
  private static void validateThreshold(Fields fields, String value) {
    if (!value.matches("[0-9]{1,2}|100")) {
      fields.refuse(
          "meta",
          "has a " + InstanceSelection.THRESHOLD + " that is not a whole number from 0 to 100",
          "write \""
              + InstanceSelection.THRESHOLD
              + "\": 50 as a key of the service, outside \"meta\"");
    }
  }

  private static boolean isMetaKey(String key) {
    for (int i = 0; i < key.length(); i++) {
      char c = key.charAt(i);
      boolean plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
      if (!plain && c != '-' && c != '_') {
        return false;
      }
    }
    return !key.isEmpty() && key.length() <= ServiceKeys.MAX_META_KEY;
  }

  private static Weights weights(Fields fields) {
    Fields weights = fields.child(ServiceKeys.WEIGHTS.name());
    if (weights == null) {
      return Weights.DEFAULT;
    }
    return new Weights(
        ServiceKeys.PASSING.whole(weights, 1), ServiceKeys.WARNING.whole(weights, 1));
  }

  private static List<CheckDefinition> checks(
      Fields fields,
      Service service,
      DeclaredIds ids,
      DefinitionPermissions trust,
      boolean overApi) {
    List<Fields> all = new ArrayList<>();
    Fields single = fields.child(ServiceKeys.CHECK.name());
    if (single != null && !(overApi && isEmptyCheck(fields, single))) {
      all.add(single);
    }
    all.addAll(fields.children(ServiceKeys.CHECKS.name()));
    List<CheckDefinition> checks = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      int ordinal = all.size() == 1 ? 0 : i + 1;
      checks.add(CheckReader.readEmbedded(all.get(i), service, ordinal, ids, trust));
    }
    return checks;
  }

  /**
   * Whether the check has only empty values, apart from the id of its service. Clients send such a
   * structure when they want no check, and Consul ignores it. An empty duration does not count as
   * such a value, because it is usually the result of an unset variable.
   */
  private static boolean isEmptyCheck(Fields fields, Fields check) {
    return fields.raw(ServiceKeys.CHECK.name()) instanceof Value.Obj given
        && given.members().entrySet().stream()
            .filter(each -> !Keys.fold(each.getKey()).equals("serviceid"))
            .allMatch(each -> isZero(each.getValue().value()))
        && Stream.of("ttl", "interval", "timeout")
            .noneMatch(time -> check.raw(time) instanceof Value.Text text && text.text().isEmpty());
  }

  private static boolean isZero(Value value) {
    return value.isZero() || (value instanceof Value.Text text && Durations.isZero(text.text()));
  }
}
