package io.discovery.localstate.parser;

import io.discovery.localstate.definition.CheckKind;
import java.util.List;

/** The key of a check that queries a systemd unit. */
final class OsServiceKeys {
  static final ValueForm.Shape UNIT_NAME =
      ValueForm.Shape.of(
          "[A-Za-z0-9:_.@\\\\][A-Za-z0-9:_.@\\\\-]{0,254}",
          "is not the name of a systemd unit",
          "write a name that \"systemctl list-units\" shows");

  private static final DefinitionKey UNIT =
      DefinitionKey.text("os_service", UNIT_NAME)
          .doc("The systemd unit that must be active, such as `nginx` or `backup.timer`.");

  static final CheckKindSchema KIND =
      new CheckKindSchema(
          "os_service",
          List.of(UNIT),
          List.of(),
          true,
          (fields, trust) -> new CheckKind.OsService(UNIT.text(fields)));

  private OsServiceKeys() {}
}
