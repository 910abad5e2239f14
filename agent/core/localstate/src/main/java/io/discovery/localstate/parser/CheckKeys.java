package io.discovery.localstate.parser;

import java.util.List;

/** The keys that every check has, whatever its kind. */
final class CheckKeys {
  static final DefinitionKey ID =
      DefinitionKey.of(
          "id",
          new ValueForm.Text(NameRules.LONGEST, ValueForm.Shape.ANY),
          "`name`, or `service:` and the id of the enclosing service",
          "The id of the check; it must be unique on this machine.",
          "check_id");

  static final DefinitionKey NAME =
      DefinitionKey.of(
          "name",
          new ValueForm.Text(NameRules.LONGEST, ValueForm.Shape.ANY),
          "`id`, or `Service '…' check`",
          "The name of the check.");

  static final DefinitionKey NOTES = DefinitionKey.text("notes", "Notes for operators.");

  static final DefinitionKey SERVICE_ID =
      DefinitionKey.of(
          "service_id",
          new ValueForm.Text(NameRules.LONGEST, ValueForm.Shape.ANY),
          "the enclosing service, or none",
          "The id of the service that the check applies to; without it, the check applies to the"
              + " node and all services on it.");

  static final DefinitionKey STATUS =
      DefinitionKey.of(
          "status",
          new ValueForm.OneOf(List.of("passing", "warning", "critical"), "is not a status"),
          "critical",
          "The status until the first result.");

  static final DefinitionKey INTERVAL =
      DefinitionKey.of(
          "interval",
          new ValueForm.Time(true),
          "",
          "The time between two runs, at least `1s`; required for every kind that runs.");

  static final DefinitionKey TIMEOUT =
      DefinitionKey.time(
          "timeout",
          "`30s` for a command, `10s` for all other kinds",
          "The maximum duration of a run.");

  static final DefinitionKey TOKEN =
      DefinitionKey.text(
          "token", "Accepted for compatibility with existing definitions; it has no effect.");

  static final DefinitionKey NAMESPACE =
      DefinitionKey.of(
          "namespace",
          new ValueForm.OneOf(List.of("default"), ""),
          "",
          "Only the `default` namespace exists.");

  static final DefinitionKey PARTITION =
      DefinitionKey.of(
          "partition",
          new ValueForm.OneOf(List.of("default"), ""),
          "",
          "Only the `default` partition exists.");

  static final List<DefinitionKey> ALL =
      List.of(ID, NAME, NOTES, SERVICE_ID, STATUS, INTERVAL, TIMEOUT, TOKEN, NAMESPACE, PARTITION);

  private CheckKeys() {}
}
