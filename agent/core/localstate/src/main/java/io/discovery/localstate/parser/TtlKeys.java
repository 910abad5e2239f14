package io.discovery.localstate.parser;

import io.discovery.document.Fields;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.DefinitionPermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The key of a check whose status a client reports. */
final class TtlKeys {
  private static final DefinitionKey TTL =
      DefinitionKey.of("ttl", new ValueForm.Time(true))
          .doc("How long a report is valid; without a newer one the check then becomes critical.");

  static final CheckKindSchema KIND =
      new CheckKindSchema("ttl", List.of(TTL), List.of(), false, TtlKeys::read);

  private TtlKeys() {}

  private static CheckKind read(Fields fields, DefinitionPermissions trust) {
    Optional<Duration> ttl = fields.duration(TTL.name());
    if (ttl.isPresent() && ttl.get().isZero()) {
      TTL.refuse(fields, "must be greater than zero", "write \"ttl\": \"30s\"");
    }
    return new CheckKind.Ttl(ttl.orElse(Duration.ZERO));
  }
}
