package io.discovery.localstate.parser;

import java.util.List;

/** The keys that every check has, whatever its kind. */
final class CheckKeys {
  static final DefinitionKey ID =
      DefinitionKey.text("id", NameRules.LONGEST)
          .alias("check_id")
          .byDefault(
              "the check's `name`; for a check inside a service, `service:SERVICE_ID` (with several"
                  + " checks, `service:SERVICE_ID:1` and so on)")
          .doc("The id of the check; it must be unique on this machine.");

  static final DefinitionKey NAME =
      DefinitionKey.text("name", NameRules.LONGEST)
          .byDefault("`id`, or `Service '…' check`")
          .doc("The name of the check.");

  static final DefinitionKey NOTES = DefinitionKey.text("notes").doc("Notes for operators.");

  static final DefinitionKey SERVICE_ID =
      DefinitionKey.text("service_id", NameRules.LONGEST)
          .byDefault("the enclosing service, or none")
          .doc(
              "The id of the service that the check applies to; without it, the check applies to"
                  + " the node and all services on it.");

  static final DefinitionKey STATUS =
      DefinitionKey.oneOf("status", "passing", "warning", "critical")
          .byDefault("critical")
          .doc("The status until the first result.");

  static final DefinitionKey INTERVAL =
      DefinitionKey.of("interval", new ValueForm.Time(true))
          .doc(
              "The time between two runs, at least `1s`; required for every kind of check"
                  + " that runs periodically.");

  static final DefinitionKey TIMEOUT =
      DefinitionKey.time("timeout")
          .byDefault("`30s` for a command, `10s` for all other kinds")
          .doc("The maximum duration of a run.");

  static final DefinitionKey TOKEN =
      DefinitionKey.text("token")
          .doc("Accepted for compatibility with existing definitions; it has no effect.");

  static final DefinitionKey NAMESPACE =
      DefinitionKey.oneOf("namespace", "default").doc("Only the `default` namespace exists.");

  static final DefinitionKey PARTITION =
      DefinitionKey.oneOf("partition", "default").doc("Only the `default` partition exists.");

  static final List<DefinitionKey> ALL =
      List.of(ID, NAME, NOTES, SERVICE_ID, STATUS, INTERVAL, TIMEOUT, TOKEN, NAMESPACE, PARTITION);

  private CheckKeys() {}
}
