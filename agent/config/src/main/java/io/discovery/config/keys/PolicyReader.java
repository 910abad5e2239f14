package io.discovery.config.keys;

import io.discovery.catalog.acl.AclPolicy;
import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.acl.CertificateSelector;
import io.discovery.catalog.acl.Reservation;
import io.discovery.document.Fields;
import io.discovery.document.Position;
import io.discovery.document.Problem;
import io.discovery.document.Problems;
import io.discovery.document.Value;
import io.discovery.document.ValueJson;
import io.discovery.localstate.policy.RuleReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads the objects of {@code policies}. */
final class PolicyReader {
  static final String KEY = "policies";

  /** As in Consul. */
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,128}");

  private static final String EXAMPLE =
      "write rules such as key_prefix \"web/\" { policy = \"read\" }";

  private PolicyReader() {}

  /**
   * A policy and its place in its file.
   *
   * @param key such as {@code policies[0].name}
   */
  record Entry(AclPolicy policy, Position at, String key) {
    /** Names that differ only in case are the same. */
    String foldedName() {
      return policy.name().toLowerCase(Locale.ROOT);
    }

    Problem duplicateOf(Entry other) {
      return new Problem(
          policy.file(),
          at,
          key,
          '"' + policy.name() + '"',
          "is also the name of the policy at " + other.policy.file() + ":" + other.at.line(),
          "rename or remove one of the two");
    }
  }

  /** Reads the policies of a document. They are valid only if no problem was added. */
  static List<Entry> readAll(Value.Obj top, Problems problems) {
    Map<String, Entry> byName = new LinkedHashMap<>();
    for (Fields fields : Fields.of(top, problems).children(KEY)) {
      Entry entry = new Entry(read(fields), fields.at(), fields.pathOf("name"));
      Entry earlier = byName.putIfAbsent(entry.foldedName(), entry);
      if (earlier != null && !entry.policy().name().isEmpty()) {
        Problem duplicate = entry.duplicateOf(earlier);
        fields.refuse("name", duplicate.reason(), duplicate.remedy());
      }
    }
    return List.copyOf(byName.values());
  }

  private static AclPolicy read(Fields fields) {
    String name = fields.text("name", "");
    if (!NAME.matcher(name).matches()) {
      fields.refuse(
          "name",
          name.isEmpty() ? "is missing" : "is not a valid policy name",
          "write at most 128 letters, digits, - and _");
    }
    Reservation reservation = reservation(fields);
    Value rules = fields.raw("rules");
    AclPolicy policy =
        AclPolicy.ofFile(
                name,
                fields.text("description", ""),
                rules instanceof Value.Text text
                    ? text.text()
                    : rules == null ? "" : ValueJson.spaced(rules),
                rules == null && !reservation.services().isEmpty() ? List.of() : rules(fields),
                new CertificateSelector(
                    names(fields, "certnames"),
                    names(fields, "pp_roles"),
                    names(fields, "pp_auth_roles")),
                fields.problems().source())
            .with(reservation);
    fields.finish();
    return policy;
  }

  private static Reservation reservation(Fields fields) {
    List<String> services = names(fields, "reserve_services");
    boolean ownAddress = fields.bool("own_address", false);
    if (ownAddress && services.isEmpty()) {
      fields.refuse(
          "own_address",
          "this policy reserves no services, so this option cannot be turned on",
          "add \"reserve_services\", or remove \"own_address\"");
    }
    return new Reservation(services, ownAddress);
  }

  private static List<AclRule> rules(Fields fields) {
    Value value = fields.raw("rules");
    if (value instanceof Value.Obj object) {
      return RuleReader.read(object, fields.problems());
    }
    if (!(value instanceof Value.Text text)) {
      fields.refuse(
          "rules", value == null ? "is missing" : "is neither a string nor an object", EXAMPLE);
      return List.of();
    }
    Problems inText = new Problems(fields.problems().source());
    List<AclRule> rules = RuleReader.read(text.text(), inText);
    for (Problem each : inText.all()) {
      String where =
          "line "
              + each.at().line()
              + " of the rules: "
              + (each.key().isEmpty() ? "" : each.key() + " ");
      fields
          .problems()
          .add(
              text.at(),
              fields.pathOf("rules"),
              each.value(),
              where + each.reason(),
              each.remedy());
    }
    return rules;
  }

  /** A list of names, or a single one. */
  private static List<String> names(Fields fields, String key) {
    List<String> names =
        fields.raw(key) instanceof Value.Text one ? List.of(one.text()) : fields.textList(key);
    if (names.stream().anyMatch(name -> name.isEmpty() || !name.equals(name.strip()))) {
      fields.refuse(
          key, "has a name that is empty, or begins or ends with a space", "correct or remove it");
    } else if (fields.raw(key) instanceof Value.Text one && one.text().contains(",")) {
      fields.refuse(key, "has several names in one string", "write a list: [\"a\", \"b\"]");
    }
    return names;
  }
}
