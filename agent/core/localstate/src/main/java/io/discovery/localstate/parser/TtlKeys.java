package io.discovery.localstate.parser;

import io.discovery.document.Fields;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.DefinitionPermissions;
import java.time.Duration;
import java.util.List;

/** The key of a check whose status a client reports. */
final class TtlKeys {
  private static final DefinitionKey TTL =
      DefinitionKey.of("ttl", new ValueForm.Time(true))
          .doc("The check becomes critical if it receives no status update for this long.");

  static final CheckKindSchema KIND =
      new CheckKindSchema("ttl", List.of(TTL), List.of(), false, TtlKeys::read);

  private TtlKeys() {}

  /** Refuses a check that has no kind because its TTL is zero; returns whether it did. */
  static boolean refuseZero(Fields fields) {
    boolean zero = fields.has(TTL.name()) && !CheckKeys.INTERVAL.given(fields);
    if (zero) {
      Duration _ = TTL.time(fields);
      TTL.refuse(fields, "must be greater than zero", "write \"ttl\": \"30s\"");
    }
    return zero;
  }

  private static CheckKind read(Fields fields, DefinitionPermissions trust) {
    return new CheckKind.Ttl(TTL.time(fields));
  }
}
