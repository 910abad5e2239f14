package io.discovery.dns;

import io.discovery.dns.wire.RecordData;
import io.discovery.dns.wire.RecordType;
import io.discovery.dns.wire.ResourceRecord;
import io.discovery.dns.wire.WireName;
import io.discovery.dns.wire.WireWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * A message whose alias or SRV records end at names outside the zones. Programs such as curl do not
 * follow these themselves, so the listener asks the recursors, and adds what they answer. The
 * message is valid without that, too. Immutable.
 *
 * @param optLength of the OPT record at the end of the message, in bytes; 0: none
 * @param longest the length that the client accepts, in bytes
 * @param ttlSeconds of the records that refer to the targets
 */
public record PartialAnswer(
    byte[] message,
    int optLength,
    int longest,
    int questionType,
    List<WireName> targets,
    int ttlSeconds) {
  /** Most names of one message that are looked up. Clients look up other SRV targets themselves. */
  static final int MAX_TARGETS = 64;

  private static final int FLAGS_AT = 2;
  private static final int ANSWER_COUNT_AT = 6;
  private static final int ADDITIONAL_COUNT_AT = 10;

  /**
   * A question for the recursors.
   *
   * @param type A or AAAA
   */
  public record Missing(WireName name, int type) {}

  /** The length of the message so far, in bytes. */
  public int length() {
    return message.length;
  }

  /** The questions whose answers complete the message. */
  public List<Missing> missing() {
    return targets.stream().flatMap(target -> missing(target).stream()).toList();
  }

  private List<Missing> missing(WireName target) {
    return questionType == RecordType.A || questionType == RecordType.AAAA
        ? List.of(new Missing(target, questionType))
        : List.of(new Missing(target, RecordType.A), new Missing(target, RecordType.AAAA));
  }

  /**
   * Returns the whole message. Answers that do not fit truncate it; additional records that do not
   * fit are left out (RFC 2181 §9).
   *
   * @param known gives the chain of aliases from a name, followed by the addresses; may be empty
   * @param seed determines the order of addresses
   */
  public byte[] complete(Function<Missing, List<ResourceRecord>> known, long seed) {
    boolean additional = questionType == RecordType.SRV;
    WireWriter out = new WireWriter(WireName.ROOT);
    out.bytes(message, 0, message.length - optLength);
    Map<WireName, Integer> positions = new HashMap<>();
    Set<WireName> owners = new HashSet<>();
    int end = out.size();
    int added = 0;
    for (WireName target : targets) {
      List<ResourceRecord> records = records(target, known, seed);
      // The chains of several targets may end at the same name.
      records.removeIf(record -> owners.contains(record.owner()));
      for (ResourceRecord record : records) {
        owners.add(record.owner());
        write(record, out, positions);
      }
      if (out.size() + optLength > longest) {
        break;
      }
      end = out.size();
      added += records.size();
    }
    ByteBuffer whole = ByteBuffer.wrap(Arrays.copyOf(out.toBytes(), end + optLength));
    whole.put(end, message, message.length - optLength, optLength);
    int countAt = additional ? ADDITIONAL_COUNT_AT : ANSWER_COUNT_AT;
    whole.putShort(countAt, (short) (whole.getShort(countAt) + added));
    if (end < out.size() && !additional) {
      whole.putShort(FLAGS_AT, (short) (whole.getShort(FLAGS_AT) | Message.FLAG_TRUNCATED));
    }
    return whole.array();
  }

  /** One chain and the addresses at its end, even if the chains of A and AAAA differ. */
  private List<ResourceRecord> records(
      WireName target, Function<Missing, List<ResourceRecord>> known, long seed) {
    List<ResourceRecord> chain = new ArrayList<>();
    List<ResourceRecord> addresses = new ArrayList<>();
    for (Missing each : missing(target)) {
      List<ResourceRecord> found = known.apply(each);
      int aliases = (int) found.stream().filter(r -> r.data() instanceof RecordData.Cname).count();
      if (addresses.isEmpty() && !found.isEmpty()) {
        chain = new ArrayList<>(found.subList(0, aliases));
      }
      for (ResourceRecord address : found.subList(aliases, found.size())) {
        if (addresses.isEmpty() || address.owner().equals(addresses.getFirst().owner())) {
          addresses.add(address);
        }
      }
    }
    Collections.rotate(addresses, Long.hashCode(EncodedAnswer.mix(seed)));
    chain.addAll(addresses);
    return chain;
  }

  private void write(ResourceRecord record, WireWriter out, Map<WireName, Integer> positions) {
    Integer position = positions.get(record.owner());
    if (position != null && position <= WireWriter.FARTHEST_POINTED) {
      out.u16(WireWriter.POINTER | position);
    } else {
      positions.put(record.owner(), out.size());
      out.name(record.owner());
    }
    int ttl = Math.min(record.ttlSeconds(), ttlSeconds);
    out.body(new ResourceRecord(record.owner(), ttl, record.data()));
    if (record.data() instanceof RecordData.Cname(WireName next)) {
      positions.putIfAbsent(next, out.size() - next.length());
    }
  }
}
