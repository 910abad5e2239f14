package io.discovery.localstate.parser;

import io.discovery.document.Fields;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.DefinitionPermissions;
import java.util.List;

/** The keys of a check that sends a UDP datagram. */
final class UdpKeys {
  private static final DefinitionKey UDP =
      DefinitionKey.text("udp", Target.SHAPE).doc("`host:port`; an IPv6 address needs brackets.");

  /** Maximum payload that fits into one packet on every network, RFC 8085 section 3.2. */
  private static final int LONGEST = 1200;

  private static final DefinitionKey SEND =
      DefinitionKey.text("udp_send", LONGEST)
          .doc(
              "The text to send; the service must respond to it. By default, the check sends a"
                  + " line feed and fails only if the port refuses the packet.");

  static final CheckKindSchema KIND =
      new CheckKindSchema("udp", List.of(UDP), List.of(SEND), true, UdpKeys::read);

  private UdpKeys() {}

  private static CheckKind read(Fields fields, DefinitionPermissions trust) {
    Target target = Target.of(UDP.text(fields));
    return new CheckKind.Udp(target.host(), target.port(), SEND.secret(fields));
  }
}
