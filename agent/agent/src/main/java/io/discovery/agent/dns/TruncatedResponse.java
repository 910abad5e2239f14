package io.discovery.agent.dns;

import java.io.IOException;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Section;

/**
 * A response without records that tells the client to use TCP. It is no part of {@link Forwarder},
 * which every start loads, because the verification of this code loads classes of dnsjava.
 */
final class TruncatedResponse {
  private TruncatedResponse() {}

  /** Returns the header of the answer with the question of the query. */
  static byte[] of(byte[] answer, byte[] query, int datagramBytes) throws IOException {
    Message message = new Message(0);
    message.setHeader(new Header(answer));
    message.getHeader().setFlag(Flags.TC);
    for (int section = Section.QUESTION; section <= Section.ADDITIONAL; section++) {
      message.removeAllRecords(section);
    }
    message.addRecord(Forwarder.question(query), Section.QUESTION);
    if (new Message(query).getOPT() != null) {
      message.addRecord(new OPTRecord(datagramBytes, 0, 0), Section.ADDITIONAL);
    }
    return message.toWire();
  }
}
