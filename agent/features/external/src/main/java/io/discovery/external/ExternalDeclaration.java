package io.discovery.external;

import io.discovery.api.json.Json;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.values.Sha256;
import io.discovery.external.part.ExternalService;
import io.discovery.localstate.definition.CheckDefinition;
import java.util.HexFormat;
import java.util.List;

/** A declaration as the catalog gets it, and its checks as this machine can run them. */
record ExternalDeclaration(ExternalService declared, List<CheckDefinition> checks) {
  /** A check before its first result. */
  static Check initial(CheckDefinition of) {
    return new Check(
        of.id(),
        of.name(),
        of.initialStatus(),
        of.notes(),
        "",
        of.serviceId(),
        "",
        List.of(),
        of.kind().type(),
        of.digest());
  }

  static String digest(Object... parts) {
    byte[] text = Json.write(List.of(parts));
    return HexFormat.of().formatHex(Sha256.of(text), 0, 16);
  }
}
