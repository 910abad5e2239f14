package io.discovery.localstate.parser;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.document.Fields;
import io.discovery.document.Value;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.DeclaredId;
import io.discovery.localstate.definition.DefinitionPermissions;
import io.discovery.localstate.definition.ResultHandling;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads one check definition. */
final class CheckReader {
  /** Shorter intervals are raised to this one, as in Consul. */
  private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);

  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

  /** Placeholder for the kind of a check that is refused. */
  static final CheckKind REFUSED = new CheckKind.Ttl(Duration.ZERO);

  private CheckReader() {}

  /** Reads a check that is declared outside of a service. */
  static CheckDefinition readStandalone(
      Fields fields, DeclaredIds ids, DefinitionPermissions trust) {
    fields.alias(CheckKeys.ID.name(), CheckKeys.ID.others().toArray(String[]::new));
    String name = fields.text("name", "");
    String given = fields.text("id", "");
    String id = given.isEmpty() ? name : given;
    if (id.isEmpty() && !mistyped(fields, "name") && !mistyped(fields, "id")) {
      fields.refuse("name", "a check needs a name", "write \"name\": \"what it checks\"");
    }
    String serviceId = fields.text("service_id", "");
    NameRules.validate(fields, "service_id", serviceId);
    return read(fields, ids, trust, id, name.isEmpty() ? id : name, serviceId);
  }

  /**
   * Reads a check inside a service.
   *
   * @param ordinal the position among the service's checks, from 1; 0 if it is the only one
   */
  static CheckDefinition readEmbedded(
      Fields fields, Service service, int ordinal, DeclaredIds ids, DefinitionPermissions trust) {
    fields.alias(CheckKeys.ID.name(), CheckKeys.ID.others().toArray(String[]::new));
    String given = fields.text("name", "");
    String name = given.isEmpty() ? "Service '" + service.name() + "' check" : given;
    String id = fields.text("id", "");
    if (id.isEmpty()) {
      id = "service:" + service.id() + (ordinal == 0 ? "" : ":" + ordinal);
    }
    String serviceId = fields.text("service_id", service.id());
    if (!serviceId.isEmpty() && !serviceId.equals(service.id())) {
      fields.notice(
          "service_id",
          "a check inside a service always applies to that service, so this value has no effect",
          "remove it, or move the check to the top level");
    }
    return read(fields, ids, trust, id, name, service.id());
  }

  private static CheckDefinition read(
      Fields fields,
      DeclaredIds ids,
      DefinitionPermissions trust,
      String id,
      String name,
      String serviceId) {
    NameRules.validate(fields, "id", fields.text("id", ""));
    if (fields.raw("name") instanceof Value.Text) {
      // Only an id is part of URLs and commands, where whitespace at its ends would get lost.
      NameRules.validate(fields, "name", name.equals(id) ? name : name.strip());
    }
    NameRules.refuseReserved(fields, fields.has("id") ? "id" : "name", id);
    ids.claim(DeclaredId.check(id), fields);
    noticeWithoutEffect(fields, CheckKeys.TOKEN.name(), "a token in a definition has no effect");
    refuseTenancy(fields);
    String notes = CheckKeys.NOTES.text(fields);
    CheckStatus status = status(fields);
    ResultHandling handling = ResultHandlingKeys.read(fields, serviceId);
    CheckKindReader.Read read = CheckKindReader.read(fields, trust);
    if (read == null) {
      fields.known(List.of(CheckKeys.INTERVAL.name(), CheckKeys.TIMEOUT.name()));
      return new CheckDefinition(
          id, name, notes, serviceId, status, REFUSED, Duration.ZERO, Duration.ZERO, handling);
    }
    if (!read.row().runs()) {
      ResultHandlingKeys.noticeUncounted(fields, read.row().name());
    }
    return new CheckDefinition(
        id,
        name,
        notes,
        serviceId,
        status,
        read.kind(),
        interval(fields, read.row()),
        timeout(fields, read.row()),
        handling);
  }

  private static boolean mistyped(Fields fields, String key) {
    Value value = fields.raw(key);
    return value != null && !(value instanceof Value.Text);
  }

  private static CheckStatus status(Fields fields) {
    String given = fields.text(CheckKeys.STATUS.name(), "");
    if (given.isEmpty()) {
      return CheckStatus.CRITICAL;
    }
    Optional<CheckStatus> status = CheckStatus.ofWireName(given);
    if (status.isEmpty()) {
      CheckKeys.STATUS.refuse(
          fields, "is not a status", "write \"passing\", \"warning\" or \"critical\"");
    }
    return status.orElse(CheckStatus.CRITICAL);
  }

  private static Duration interval(Fields fields, CheckKindSchema kind) {
    DefinitionKey key = CheckKeys.INTERVAL;
    Duration interval = key.time(fields);
    if (!kind.runs()) {
      if (interval.isZero()) {
        return interval;
      }
      if (kind.equals(AliasKeys.KIND)) {
        fields.noticeHarmless(
            key.name(), "an alias check does not run at intervals, so this value has no effect");
      } else {
        key.refuse(
            fields,
            "a ttl check does not run at intervals",
            "remove either \"interval\" or \"ttl\"");
      }
      return Duration.ZERO;
    }
    if (!fields.has(key.name())) {
      key.refuse(
          fields, "the " + kind.name() + " check needs an interval", "write \"interval\": \"10s\"");
    } else if (!key.given(fields)) {
      key.refuse(fields, "must be greater than zero", "write \"interval\": \"10s\"");
    } else if (!interval.isZero() && interval.compareTo(MIN_INTERVAL) < 0) {
      fields.notice(
          key.name(), "the minimum of 1s is used instead of this value", "write 1s or more");
      return MIN_INTERVAL;
    }
    return interval;
  }

  private static Duration timeout(Fields fields, CheckKindSchema kind) {
    Duration timeout = CheckKeys.TIMEOUT.time(fields);
    if (!kind.runs()) {
      return Duration.ZERO;
    }
    boolean command = kind.equals(ScriptKeys.KIND) || kind.equals(DockerKeys.KIND);
    Duration usual = command ? COMMAND_TIMEOUT : CONNECT_TIMEOUT;
    return timeout.isZero() ? usual : timeout;
  }

  /** Refuses a namespace or a partition other than the default one. */
  static void refuseTenancy(Fields fields) {
    for (DefinitionKey key : List.of(CheckKeys.NAMESPACE, CheckKeys.PARTITION)) {
      String given = key.text(fields);
      if (!given.isEmpty() && !given.equals("default")) {
        key.refuse(fields, key.name() + "s are not supported", "remove it");
      }
    }
  }

  /** Adds a notice if the key is set to something other than its empty value. */
  static void noticeWithoutEffect(Fields fields, String key, String reason) {
    Value value = fields.raw(key);
    if (value != null && !value.isZero()) {
      fields.noticeHarmless(key, reason);
    }
  }
}
