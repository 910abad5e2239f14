package io.discovery.localstate.query;

import io.discovery.catalog.acl.AclToken;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.queries.QuerySelection;
import io.discovery.catalog.queries.QueryTemplate;
import io.discovery.document.Durations;
import io.discovery.document.Fields;
import io.discovery.document.SecretFields;
import io.discovery.document.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Reads one prepared query. Values of the wrong type become problems of the {@link Fields}. Invalid
 * values become a {@link Refusal}, because Consul answers them with another status and with texts
 * that clients match. Used once.
 */
public final class QueryReader {
  /** What the API shows instead of a query's token. */
  public static final String HIDDEN = "<hidden>";

  private static final String INVALID = "Invalid prepared query: ";
  private static final String INVALID_TEMPLATE = "failed compiling template: ";
  private static final String VARIABLES =
      "write ${name.full}, ${name.prefix}, ${name.suffix} or ${match(N)}";

  /** Consul's limits for meta data. */
  private static final int MAX_META_PAIRS = 64;

  private static final int MAX_META_VALUE = 512;
  private static final Pattern META_KEY = Pattern.compile("[a-zA-Z0-9_-]{1,128}");

  /**
   * An invalid value.
   *
   * @param category how Consul's message begins
   * @param reason the rest of Consul's message
   */
  public record Refusal(Fields of, String key, String category, String reason, String remedy) {}

  /** The query, which is valid only without refusals and problems. */
  public record Result(PreparedQuery query, List<Refusal> refusals) {}

  private final List<Refusal> refusals = new ArrayList<>();
  private final SortedSet<String> given = new TreeSet<>();

  private QueryReader() {}

  /** Reads the body of a request. The result has the id that is written in it. */
  public static Result ofRequest(Fields fields) {
    fields.known(List.of("CreateIndex", "ModifyIndex", "File"));
    return new QueryReader().read(fields, fields.text("ID", ""), fields.text("Session", ""), "");
  }

  /** Reads an entry of a file, and adds all refusals to its problems. */
  public static PreparedQuery ofFile(Fields fields) {
    Result result = new QueryReader().read(fields, "", "", fields.problems().source());
    result.refusals().forEach(each -> each.of().refuse(each.key(), each.reason(), each.remedy()));
    return result.query();
  }

  private Result read(Fields fields, String id, String session, String file) {
    String name = fields.text("name", "");
    Fields ofTemplate = fields.childOrEmpty("template");
    String type = ofTemplate.text("type", "");
    QueryTemplate template =
        new QueryTemplate(
            !type.isEmpty(),
            ofTemplate.text("regexp", ""),
            ofTemplate.bool("remove_empty_tags", false));
    checkName(fields, name, template.enabled() || !session.isEmpty(), file);
    String token = SecretFields.text(fields, "token").reveal();
    if (token.equals(HIDDEN)) {
      refuse(
          fields,
          "token",
          "Bad Token '<hidden>', it looks like a query definition with a redacted token was"
              + " submitted",
          "write the token's secret");
    }
    Fields ofService = fields.childOrEmpty("service");
    QuerySelection selection = selection(ofService);
    for (Fields each : List.of(fields, ofService)) {
      if (each.has("merge")) {
        each.refuse("merge", "is in the wrong place", "write it in service.failover");
      }
    }
    Fields ofDns = fields.childOrEmpty("dns");
    String ttl = ofDns.raw("ttl") instanceof Value.Num n ? n.plain() : ofDns.text("ttl", "");
    int ttlSeconds = ttlSeconds(ofDns, ttl, file);
    if (template.enabled() && !type.equals(QueryTemplate.TYPE)) {
      refuseTemplate(
          ofTemplate, "type", "Bad Template.Type '" + type + "'", "write " + QueryTemplate.TYPE);
    } else if (template.enabled()) {
      checkTemplate(ofTemplate, ofService, template, selection);
    }
    String hash = token.isEmpty() ? "" : AclToken.hash(token);
    return new Result(
        new PreparedQuery(id, name, session, hash, template, selection, ttl, ttlSeconds, file),
        List.copyOf(refusals));
  }

  private void checkName(Fields fields, String name, boolean optional, String file) {
    if (name.isEmpty() && !optional) {
      refuse(
          fields,
          "name",
          file.isEmpty() ? "Must be bound to a session" : "is missing",
          "give the query a name");
    } else if (name.length() > PreparedQuery.MAX_NAME
        || name.chars().anyMatch(Character::isISOControl)) {
      refuse(
          fields,
          "name",
          "Name is too long or contains a control character",
          "write at most " + PreparedQuery.MAX_NAME + " letters, digits, dashes and dots");
    }
  }

  private QuerySelection selection(Fields fields) {
    String service = fields.text("service", "");
    if (service.isEmpty()) {
      refuse(
          fields,
          "service",
          "Must provide a Service name to query",
          "write the name in the key service.service");
    }
    Fields failover = fields.childOrEmpty("failover");
    long nearest = failover.integer("nearest_n", 0, Integer.MIN_VALUE, Integer.MAX_VALUE);
    if (nearest < 0) {
      refuse(
          failover,
          "nearest_n",
          "Bad NearestN '" + nearest + "', must be >= 0",
          "write the number of datacenters to try");
    }
    refuseNewer(fields, "namespace", "partition", "peer", "sameness_group");
    SortedMap<String, String> nodeMeta = map(fields, "node_meta", "NodeMeta");
    checkMeta(fields, nodeMeta);
    return new QuerySelection(
        service,
        (int) nearest,
        datacenters(failover, nearest),
        failover.bool("merge", false),
        fields.bool("only_passing", false),
        list(fields, "ignore_check_ids", "IgnoreCheckIDs"),
        fields.text("near", ""),
        list(fields, "tags", QuerySelection.TAGS),
        nodeMeta,
        map(fields, "service_meta", "ServiceMeta"),
        fields.bool("connect", false),
        given);
  }

  /** Clients of newer versions of Consul send these keys even if they are not used. */
  private static void refuseNewer(Fields fields, String... keys) {
    for (String key : keys) {
      String value = fields.text(key, "");
      if (!value.isEmpty() && !value.equals("default")) {
        fields.refuse(key, "is not supported", "leave it out");
      }
    }
  }

  /** Newer versions of Consul have a second form of the list, which can also name peers. */
  private List<String> datacenters(Fields failover, long nearest) {
    List<String> datacenters = list(failover, "datacenters", "Datacenters");
    List<String> targets = new ArrayList<>();
    for (Fields target : failover.children("targets")) {
      refuseNewer(target, "namespace", "partition", "peer");
      targets.add(target.text("datacenter", ""));
    }
    if (targets.isEmpty()) {
      return datacenters;
    }
    if (nearest != 0 || !datacenters.isEmpty()) {
      refuse(
          failover,
          "targets",
          "Targets cannot be populated with NearestN or Datacenters",
          "remove \"targets\", or remove \"nearest_n\" and \"datacenters\"");
    }
    given.add(QuerySelection.TARGETS);
    return targets;
  }

  private List<String> list(Fields fields, String key, String consulName) {
    if (fields.has(key)) {
      given.add(consulName);
    }
    return fields.textList(key);
  }

  private SortedMap<String, String> map(Fields fields, String key, String consulName) {
    if (fields.has(key)) {
      given.add(consulName);
    }
    return new TreeMap<>(fields.textMap(key));
  }

  private void checkMeta(Fields fields, Map<String, String> meta) {
    String remedy = "correct node_meta, because no node could match it";
    if (meta.size() > MAX_META_PAIRS) {
      String why = "Node metadata cannot contain more than " + MAX_META_PAIRS + " key/value pairs";
      refuse(fields, "node_meta", why, remedy);
    }
    meta.forEach((key, value) -> {
      String pair = "Couldn't load metadata pair ('%s', '%s'): ".formatted(key, value);
      if (key.isEmpty()) {
        refuse(fields, "node_meta", pair + "Key cannot be blank", remedy);
      } else if (!META_KEY.matcher(key).matches()) {
        refuse(
            fields,
            "node_meta",
            pair + "Key contains invalid characters",
            "write at most 128 letters, digits, - and _");
      } else if (value.length() > MAX_META_VALUE) {
        String why = "Value is too long (limit: " + MAX_META_VALUE + " characters)";
        refuse(fields, "node_meta", pair + why, remedy);
      }
    });
  }

  /** A bare number means seconds in files, as everywhere. Consul's API refuses it. */
  private int ttlSeconds(Fields fields, String ttl, String file) {
    boolean negative = ttl.startsWith("-");
    String unsigned = negative || ttl.startsWith("+") ? ttl.substring(1) : ttl;
    Optional<Duration> parsed = Durations.parse(unsigned);
    String remedy = "write a duration such as 10s";
    if (ttl.isEmpty() || unsigned.equals("0")) {
      return 0;
    } else if (parsed.isEmpty()) {
      String why = "Bad DNS TTL '%1$s': time: invalid duration \"%1$s\"".formatted(ttl);
      refuse(fields, "ttl", file.isEmpty() ? why : "invalid duration", remedy);
    } else if (file.isEmpty() && !Character.isLetter(ttl.charAt(ttl.length() - 1))) {
      String why = "Bad DNS TTL '%1$s': time: missing unit in duration \"%1$s\"".formatted(ttl);
      refuse(fields, "ttl", why, remedy);
    } else if (negative && !parsed.get().isZero()) {
      refuse(fields, "ttl", "DNS TTL '-" + parsed.get().toNanos() + "', must be >=0", remedy);
    }
    return (int) parsed.orElse(Duration.ZERO).toSeconds();
  }

  private void checkTemplate(
      Fields ofTemplate, Fields ofService, QueryTemplate template, QuerySelection selection) {
    QueryTemplate.Variables variables;
    try {
      variables = template.variables("", "");
    } catch (QueryTemplate.Invalid e) {
      refuseTemplate(ofTemplate, "regexp", "Bad Regexp: " + e.getMessage(), "use RE2's syntax");
      return;
    }
    var _ =
        selection.map((path, text) -> {
          try {
            return variables.interpolate(text);
          } catch (QueryTemplate.Invalid e) {
            String kind = e.isSyntax() ? "format" : "evaluation for";
            String why = "Bad %s '%s' in Service.%s: ".formatted(kind, text, path);
            refuseTemplate(ofService, "", why + e.getMessage(), VARIABLES);
            return text;
          }
        });
  }

  private void refuse(Fields of, String key, String reason, String remedy) {
    refusals.add(new Refusal(of, key, INVALID, reason, remedy));
  }

  private void refuseTemplate(Fields of, String key, String reason, String remedy) {
    refusals.add(new Refusal(of, key, INVALID_TEMPLATE, reason, remedy));
  }
}
