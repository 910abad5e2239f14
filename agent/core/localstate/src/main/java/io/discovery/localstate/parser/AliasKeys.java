package io.discovery.localstate.parser;

import io.discovery.document.Fields;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.DefinitionPermissions;
import java.util.List;

/** The keys of an alias check, which mirrors the health of a service or of a node. */
final class AliasKeys {
  private static final DefinitionKey SERVICE =
      DefinitionKey.text("alias_service", NameRules.LONGEST)
          .doc("The id of the service whose health this check mirrors.");

  private static final DefinitionKey NODE =
      DefinitionKey.text("alias_node", NameRules.LONGEST)
          .byDefault("this machine")
          .doc(
              "The node on which `alias_service` runs; without `alias_service`, the check mirrors"
                  + " the health of the node.");

  static final CheckKindSchema KIND =
      new CheckKindSchema("alias", List.of(SERVICE, NODE), List.of(), false, AliasKeys::read);

  private AliasKeys() {}

  private static CheckKind read(Fields fields, DefinitionPermissions trust) {
    return new CheckKind.Alias(NODE.text(fields), SERVICE.text(fields));
  }
}
