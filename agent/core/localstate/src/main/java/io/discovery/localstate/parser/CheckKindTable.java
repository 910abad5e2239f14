package io.discovery.localstate.parser;

import java.util.List;

/** All kinds of checks. To add a kind, add a row. */
final class CheckKindTable {
  static final List<CheckKindSchema> ALL =
      List.of(
          AliasKeys.KIND,
          ScriptKeys.KIND,
          DockerKeys.KIND,
          GrpcKeys.KIND,
          H2PingKeys.KIND,
          HttpKeys.KIND,
          OsServiceKeys.KIND,
          PuppetKeys.KIND,
          ResolverKeys.KIND,
          TcpKeys.KIND,
          TtlKeys.KIND,
          UdpKeys.KIND);

  private CheckKindTable() {}

  /** The keys that select a kind, as text: {@code a, b or c}. */
  static String selectorKeyNames() {
    List<String> names = ALL.stream().map(kind -> kind.selectorKeys().getFirst().name()).toList();
    return String.join(", ", names.subList(0, names.size() - 1)) + " or " + names.getLast();
  }
}
