package io.discovery.api.catalog;

import io.discovery.api.http.BodyProblems;
import io.discovery.api.http.ConsulErrorTexts;
import io.discovery.api.model.ExternalDefinition;
import io.discovery.catalog.Command;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.ServiceAddress;
import io.discovery.catalog.registry.Weights;
import io.discovery.document.Fields;
import io.discovery.document.Problem;
import io.discovery.document.Value;
import io.discovery.localstate.CheckOutput;
import io.discovery.localstate.parser.DefinitionParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Reads the bodies of {@code /v1/catalog/register} and {@code deregister}. */
record RegistrationBody(String datacenter) {
  /** Weights are 16-bit numbers in SRV records, RFC 2782. */
  private static final int MAX_WEIGHT = 65_535;

  /** The registration in the body; refuses with {@link HttpProblem}. */
  Command register(byte[] body) {
    return read(body, this::register);
  }

  /** The deregistration in the body: of a service, else of a check, else of the whole node. */
  Command deregister(byte[] body) {
    return read(body, this::deregister);
  }

  private Command read(byte[] body, Function<Fields, Command> reader) {
    return BodyProblems.read(
        body,
        BodyProblems::undecoded,
        problems -> ConsulErrorTexts.refusal(problems, ConsulErrorTexts::ofRegistration),
        fields -> {
          BodyProblems.requireDatacenter(fields.text("Datacenter", ""), datacenter);
          return reader.apply(unscoped(fields));
        });
  }

  /** Refuses an entry of another namespace, partition or cluster: it would replace one of ours. */
  static Fields unscoped(Fields fields) {
    for (String key : List.of("Namespace", "Partition")) {
      if (!List.of("", "default").contains(fields.text(key, ""))) {
        fields.refuse(key, "namespaces and partitions are not supported", "leave it out");
      }
    }
    if (!fields.text("PeerName", "").isEmpty()) {
      fields.refuse("PeerName", "cluster peering is not supported", "leave it out");
    }
    return fields;
  }

  private Command register(Fields fields) {
    boolean keepNode = fields.bool("SkipNodeUpdate", false);
    Node node = node(fields, keepNode, "NodeMeta");
    List<Service> services = new ArrayList<>();
    Fields service = fields.child("Service");
    if (service != null) {
      services.add(service(unscoped(service)));
    }
    return new Command.Register(node, keepNode, services, checks(fields));
  }

  private static List<Check> checks(Fields fields) {
    List<Fields> given = new ArrayList<>(fields.children("Checks"));
    Fields single = fields.child("Check");
    if (single != null) {
      given.add(single);
    }
    given.removeIf(RegistrationBody::isEmptyCheck);
    List<Check> checks = new ArrayList<>();
    for (Fields check : given) {
      String id = id(check, "CheckID", "Name");
      if (id.isEmpty()) {
        // The ids that an agent gives to the checks of a service.
        String service = check.text("ServiceID", "");
        id = service.isEmpty() ? "node" : "service:" + service;
        id += given.size() > 1 ? ":" + (checks.size() + 1) : "";
      }
      checks.add(check(unscoped(check), id, type(check)));
    }
    return checks;
  }

  /** Whether a client has sent its default value. Stored, that would be critical for ever. */
  private static boolean isEmptyCheck(Fields check) {
    for (String key :
        List.of("CheckID", "Name", "Status", "Notes", "Output", "ServiceID", "Type")) {
      if (!check.text(key, "").isEmpty()) {
        return false;
      }
    }
    return ExternalDefinition.read(check).isEmpty();
  }

  /**
   * Reads a node.
   *
   * @param nameOnly whether the address may be missing
   * @param meta name of the key with its metadata
   */
  static Node node(Fields fields, boolean nameOnly, String meta) {
    String name = name(fields, "Node", "a registration must name its node");
    String address = fields.text("Address", "");
    if (address.isEmpty() && !nameOnly) {
      fields.refuse(
          "Address",
          "Must provide address if SkipNodeUpdate is not set",
          "write the node's IP address");
    }
    BodyProblems.checkName(fields, "Address", address);
    String id = fields.text("ID", "");
    if (!id.isEmpty() && !BodyProblems.isUuid(id)) {
      fields.refuse(
          Problem.Kind.INVALID_UUID,
          "ID",
          "is not a UUID",
          "write 8-4-4-4-12 hexadecimal digits, or omit it");
    }
    return new Node(
        name,
        id,
        address,
        new TreeMap<>(fields.textMap("TaggedAddresses")),
        new TreeMap<>(fields.textMap(meta)));
  }

  static Service service(Fields fields) {
    String name = name(fields, "Service", "a service needs a name");
    String id = id(fields, "ID", "Service");
    BodyProblems.checkName(fields, "ID", id);
    String address = fields.text("Address", "");
    BodyProblems.checkName(fields, "Address", address);
    for (String key : List.of("Check", "Checks")) {
      Value nested = fields.raw(key);
      if (nested != null && !nested.isZero()) {
        fields.refuse(
            key,
            "a service in the catalog contains no checks",
            "write the check beside the service, with \"ServiceID\"");
      }
    }
    return new Service(
        id,
        name,
        fields.textList("Tags"),
        address,
        DefinitionParser.port(fields),
        addresses(fields),
        new TreeMap<>(fields.textMap("Meta")),
        weights(fields),
        fields.bool("EnableTagOverride", false));
  }

  private static SortedMap<String, ServiceAddress> addresses(Fields fields) {
    SortedMap<String, ServiceAddress> addresses = new TreeMap<>();
    fields
        .childrenByName("TaggedAddresses")
        .forEach((role, one) ->
            addresses.put(role, new ServiceAddress(one.text("Address", ""), one.port("Port", 0))));
    return addresses;
  }

  /** Go's clients send weights of 0 if the program has set none. */
  private static Weights weights(Fields fields) {
    Fields weights = fields.childOrEmpty("Weights");
    int passing = (int) weights.integer("Passing", 0, 0, MAX_WEIGHT);
    int warning = (int) weights.integer("Warning", 0, 0, MAX_WEIGHT);
    return passing == 0 && warning == 0
        ? Weights.DEFAULT
        : new Weights(Math.max(1, passing), warning);
  }

  /** The id of a service or check, which is its name unless it has its own. */
  static String id(Fields fields, String key, String nameKey) {
    String given = fields.text(key, "");
    return given.isEmpty() ? fields.text(nameKey, "") : given;
  }

  private static String type(Fields check) {
    String given = check.text("Type", "");
    return given.isEmpty() ? ExternalDefinition.type(check) : given;
  }

  static Check check(Fields fields, String id, String type) {
    String name = fields.text("Name", "");
    BodyProblems.checkName(fields, "Name", name);
    BodyProblems.checkName(fields, "CheckID", id);
    return new Check(
        id,
        name,
        status(fields),
        fields.text("Notes", ""),
        CheckOutput.head(fields.text("Output", "")),
        fields.text("ServiceID", ""),
        "",
        List.of(),
        type,
        Check.NO_DEFINITION,
        ExternalDefinition.read(fields),
        null);
  }

  private static CheckStatus status(Fields fields) {
    String given = fields.text("Status", "");
    if (given.isEmpty()) {
      return CheckStatus.CRITICAL;
    }
    Optional<CheckStatus> status = CheckStatus.ofWireName(given);
    if (status.isEmpty()) {
      fields.refuse("Status", "is not a status", "write \"passing\", \"warning\" or \"critical\"");
    }
    return status.orElse(CheckStatus.CRITICAL);
  }

  private Command deregister(Fields fields) {
    String node = name(fields, "Node", "a deregistration must name its node");
    String service = fields.text("ServiceID", "");
    String check = fields.text("CheckID", "");
    if (!service.isEmpty()) {
      return new Command.DeregisterService(node, service);
    }
    return check.isEmpty()
        ? new Command.DeregisterNode(node)
        : new Command.DeregisterCheck(node, check);
  }

  private static String name(Fields fields, String key, String missing) {
    String name = fields.text(key, "");
    if (name.isEmpty() && !fields.has(key)) {
      fields.refuse(key, missing, "write \"" + key + "\": \"its name\"");
    } else if (name.isBlank() && fields.problems().none()) {
      fields.refuse(key, "is empty", "write its name");
    }
    BodyProblems.checkName(fields, key, name);
    return name;
  }
}
