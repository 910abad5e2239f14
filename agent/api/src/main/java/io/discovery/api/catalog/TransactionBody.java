package io.discovery.api.catalog;

import io.discovery.api.http.BodyProblems;
import io.discovery.api.http.ConsulErrorTexts;
import io.discovery.api.http.HttpProblem;
import io.discovery.catalog.Command;
import io.discovery.catalog.Operation;
import io.discovery.catalog.Operation.Expected;
import io.discovery.catalog.Operation.Fault;
import io.discovery.catalog.Operation.Subject;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.document.DocumentException;
import io.discovery.document.Fields;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problem;
import io.discovery.document.Problems;
import io.discovery.document.Value;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the body of {@code /v1/txn}: a list of operations, each under the name of its type. Only
 * the body tells which permissions it needs, so it is read twice: first without its values.
 */
final class TransactionBody {
  private static final String UNPARSED = "Failed to parse body";
  private static final Set<String> VERBS_WITH_VALUE = Set.of("set", "cas", "lock", "unlock");

  /** The padding is optional. */
  private static final Pattern BASE64 =
      Pattern.compile("(?:[A-Za-z0-9+/]{4})*+(?:[A-Za-z0-9+/]{2}(?:==)?|[A-Za-z0-9+/]{3}=?)?");

  private final UnaryOperator<String> nodeWithId;
  private final boolean decodes;
  private final List<Operation> operations = new ArrayList<>();
  private final List<Fault> faults = new ArrayList<>();
  private int position;
  private boolean writes;

  /**
   * The content of a body.
   *
   * @param faults the operations that are incomplete, have an unknown verb or are denied; with any,
   *     none may run
   * @param reads whether no operation is meant to change anything
   */
  record Content(List<Operation> operations, List<Fault> faults, boolean reads) {}

  private TransactionBody(UnaryOperator<String> nodeWithId, boolean decodes) {
    this.nodeWithId = nodeWithId;
    this.decodes = decodes;
  }

  /**
   * Reads a body; refuses with {@link HttpProblem}.
   *
   * @param nodeWithId returns the name of the node that has an id
   * @param denied returns the operations that the client may not run; it gets them without values
   */
  static Content read(
      byte[] body,
      UnaryOperator<String> nodeWithId,
      Function<List<Operation>, List<Fault>> denied) {
    List<Value> items = items(body);
    if (items.size() > Command.Transaction.MAX_OPERATIONS) {
      throw new HttpProblem(
          413,
          "Transaction contains too many operations (%d > %d)"
              .formatted(items.size(), Command.Transaction.MAX_OPERATIONS));
    }
    Content outline = new TransactionBody(nodeWithId, /* decodes= */ false).content(items);
    List<Fault> faults =
        outline.faults().isEmpty() ? denied.apply(outline.operations()) : outline.faults();
    return faults.isEmpty()
        ? new TransactionBody(nodeWithId, /* decodes= */ true).content(items)
        : new Content(List.of(), faults, outline.reads());
  }

  private Content content(List<Value> items) {
    for (int i = 0; i < items.size(); i++) {
      add("[" + i + "]", items.get(i));
    }
    return new Content(operations, faults, !writes);
  }

  private static List<Value> items(byte[] body) {
    try {
      return switch (JsonDocument.readRequest(BodyProblems.SOURCE, body)) {
        case Value.Arr list -> list.items();
        case Value.Null _ -> List.of(); // how Go writes a list without elements
        default ->
            throw HttpProblem.bad(
                "a transaction must be a JSON list: write its operations between [ and ]");
      };
    } catch (DocumentException e) {
      throw ConsulErrorTexts.refusal(List.of(e.problem()), _ -> UNPARSED);
    }
  }

  private void add(String path, Value value) {
    if (!(value instanceof Value.Obj item)) {
      throw HttpProblem.bad(path + " is not an operation: write {\"KV\": {\"Verb\": …}}");
    }
    if (item.members().values().stream().allMatch(each -> each.value() instanceof Value.Null)) {
      return; // Consul skips an empty operation, and does not count it
    }
    Problems problems = new Problems(BodyProblems.SOURCE);
    Operation operation = operation(Fields.of(item, path, problems));
    List<Problem> found = problems.all();
    if (found.stream().map(ConsulErrorTexts::ofOperation).anyMatch(String::isEmpty)) {
      throw ConsulErrorTexts.refusal(found, _ -> UNPARSED);
    }
    if (!found.isEmpty()) {
      faults.add(new Fault(position, ConsulErrorTexts.lines(found, ConsulErrorTexts::ofOperation)));
    }
    if (operation != null) {
      operations.add(operation);
      writes |= operation.change() != null;
    }
    position++;
  }

  private @Nullable Operation operation(Fields fields) {
    Fields key = fields.child("KV");
    if (key != null) {
      return ofKey(RegistrationBody.unscoped(key));
    }
    Fields node = fields.child("Node");
    if (node != null) {
      return ofNode(node);
    }
    Fields service = fields.child("Service");
    if (service != null) {
      return ofService(service);
    }
    Fields check = fields.child("Check");
    if (check != null) {
      return ofCheck(check);
    }
    if (fields.problems().none()) {
      fields.refuse(
          "KV",
          "is missing, and so are Node, Service and Check",
          "each operation needs one of these four fields");
    }
    return null;
  }

  private @Nullable Operation ofKey(Fields fields) {
    String verb = verb(fields);
    String name = fields.text("Key", "");
    if (name.isEmpty() && !verb.equals("delete-tree")) {
      fields.refuse("Key", "is missing", "write the key's name, or a key prefix for get-tree");
    }
    byte[] value = value(fields, decodes && VERBS_WITH_VALUE.contains(verb));
    long flags = unsigned(fields, "Flags");
    Expected version = new Expected.Version(unsigned(fields, "Index"));
    String session = fields.text("Session", "");
    Subject key = new Subject.Key(name);
    Command put = new Command.KvPut(name, value, flags, OptionalLong.empty());
    Command delete = new Command.KvDelete(name, OptionalLong.empty());
    return switch (verb) {
      case "set" -> change(key, put);
      case "cas" -> new Operation(key, version, put);
      case "lock" -> change(key, new Command.KvAcquire(name, value, flags, session));
      case "unlock" -> change(key, new Command.KvRelease(name, value, flags, session));
      case "get" -> new Operation(key, new Expected.Presence(), null);
      case "get-or-empty" -> new Operation(key, new Expected.PresenceOrEmpty(), null);
      case "get-tree" -> new Operation(new Subject.Tree(name), new Expected.Anything(), null);
      case "check-index" -> new Operation(key, version, null);
      case "check-session" -> new Operation(key, new Expected.Holder(session), null);
      case "check-not-exists" -> new Operation(key, new Expected.Absence(), null);
      case "delete" -> change(key, delete);
      case "delete-cas" -> new Operation(key, version, delete);
      case "delete-tree" -> change(new Subject.Key(name), new Command.KvDeleteTree(name));
      default ->
          unknown(
              fields,
              "set, cas, lock, unlock, get, get-or-empty, get-tree, check-index, check-session,"
                  + " check-not-exists, delete, delete-cas or delete-tree");
    };
  }

  private @Nullable Operation ofNode(Fields fields) {
    String verb = verb(fields);
    Fields body = body(fields, "Node");
    if (body == null) {
      return null;
    }
    String id = body.text("ID", "");
    if (verb.equals("get") && BodyProblems.isUuid(id) && body.text("Node", "").isEmpty()) {
      return new Operation(new Subject.OfNode(nodeWithId.apply(id)), new Expected.Presence(), null);
    }
    Node node = RegistrationBody.node(body, /* nameOnly= */ true, "Meta");
    return operationOn(
        fields,
        body,
        verb,
        new Subject.OfNode(node.name()),
        new Command.Register(node, false, List.of(), List.of()),
        new Command.DeregisterNode(node.name()));
  }

  private @Nullable Operation ofService(Fields fields) {
    String verb = verb(fields);
    String node = nodeName(fields);
    Fields body = body(fields, "Service");
    if (body == null) {
      return null;
    }
    String id = RegistrationBody.id(body, "ID", "Service");
    Command register =
        isWrite(verb) ? on(node, List.of(RegistrationBody.service(body)), List.of()) : null;
    return operationOn(
        fields,
        body,
        verb,
        new Subject.OfService(node, id),
        register,
        new Command.DeregisterService(node, id));
  }

  private @Nullable Operation ofCheck(Fields fields) {
    String verb = verb(fields);
    Fields body = body(fields, "Check");
    if (body == null) {
      return null;
    }
    String node = nodeName(body);
    String id = RegistrationBody.id(body, "CheckID", "Name");
    if (id.isEmpty()) {
      body.refuse("CheckID", "a check needs an id or a name", "write \"CheckID\": \"disk\"");
    }
    // Consul takes no type from a transaction, and derives none.
    Check check = RegistrationBody.check(body, id, /* type= */ "");
    return operationOn(
        fields,
        body,
        verb,
        new Subject.OfCheck(node, check.id()),
        on(node, List.of(), List.of(check)),
        new Command.DeregisterCheck(node, check.id()));
  }

  private static boolean isWrite(String verb) {
    return verb.equals("set") || verb.equals("cas");
  }

  /** A registration on a node that exists already. */
  private static Command on(String node, List<Service> services, List<Check> checks) {
    return new Command.Register(
        new Node(node, "", "", new TreeMap<>(), new TreeMap<>()), true, services, checks);
  }

  private static @Nullable Operation operationOn(
      Fields fields,
      Fields body,
      String verb,
      Subject subject,
      @Nullable Command register,
      Command deregister) {
    Expected version = new Expected.Version(unsigned(body, "ModifyIndex"));
    return switch (verb) {
      case "set" -> new Operation(subject, new Expected.Anything(), register);
      case "cas" -> new Operation(subject, version, register);
      case "get" -> new Operation(subject, new Expected.Presence(), null);
      case "delete" -> new Operation(subject, new Expected.Anything(), deregister);
      case "delete-cas" -> new Operation(subject, version, deregister);
      default -> unknown(fields, "set, cas, get, delete or delete-cas");
    };
  }

  private static Operation change(Subject subject, Command change) {
    return new Operation(subject, new Expected.Anything(), change);
  }

  private static String verb(Fields fields) {
    return fields.text("Verb", "").toLowerCase(Locale.ROOT);
  }

  private static @Nullable Operation unknown(Fields fields, String known) {
    fields.refuse(
        Problem.Kind.UNKNOWN_KIND, "Verb", "is not a verb that is allowed here", "write " + known);
    return null;
  }

  private static String nodeName(Fields fields) {
    String node = fields.text("Node", "");
    if (node.isEmpty()) {
      fields.refuse(
          "Node", "is missing", "write the name of the node that the service or check is on");
    }
    return node;
  }

  private @Nullable Fields body(Fields fields, String key) {
    writes |= !verb(fields).equals("get");
    Fields body = fields.child(key);
    if (body == null && fields.problems().none()) {
      fields.refuse(
          key,
          "is missing",
          "add it as a JSON object that describes the " + key.toLowerCase(Locale.ROOT));
    }
    return body == null ? null : RegistrationBody.unscoped(body);
  }

  /** Go reads bytes from Base64, which may have line breaks, and from a list of numbers. */
  private static byte[] value(Fields fields, boolean needed) {
    try {
      if (fields.raw("Value") instanceof Value.Arr list) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        list.items().forEach(each -> bytes.write(octet(each)));
        return bytes.toByteArray();
      }
      String text = fields.text("Value", "").replace("\n", "").replace("\r", "");
      if (!BASE64.matcher(text).matches()) {
        throw new IllegalArgumentException("not Base64");
      }
      return needed ? Base64.getDecoder().decode(text) : new byte[0];
    } catch (IllegalArgumentException e) {
      fields.refuse("Value", "is not Base64", "encode the value");
      return new byte[0];
    }
  }

  private static int octet(Value value) {
    int number = value instanceof Value.Num given ? Integer.parseInt(given.digits()) : -1;
    if (number < 0 || number > 0xff) {
      throw new IllegalArgumentException("not a byte");
    }
    return number;
  }

  /** An unsigned number of 64 bits. */
  private static long unsigned(Fields fields, String key) {
    String digits =
        switch (fields.raw(key)) {
          case Value.Num number -> number.plain();
          case Value.Text text when text.text().matches("[0-9]+") -> text.text();
          case null, default -> "0";
        };
    try {
      return Long.parseUnsignedLong(digits);
    } catch (NumberFormatException e) {
      fields.refuse(key, "is not a whole number from 0 to 2^64-1", "write a number in that range");
      return 0;
    }
  }
}
