package io.discovery.dns.transfer;

import io.discovery.dns.wire.SoaTimers;
import java.net.InetAddress;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Who may transfer the zones, and what secondary servers are told.
 *
 * @param secondaries a client must match one of them
 * @param timers of the SOA record
 * @param maxRecords most records of one name and type
 */
public record TransferSettings(List<Secondary> secondaries, SoaTimers timers, int maxRecords) {
  public TransferSettings {
    secondaries = List.copyOf(secondaries);
  }

  /** The keys of all secondaries. */
  public List<TsigKey> keys() {
    return secondaries.stream().flatMap(each -> Stream.ofNullable(each.key())).toList();
  }

  /**
   * One secondary server, or several with the same rule.
   *
   * @param addresses from which it may transfer
   * @param key with which it must sign; null: it need not sign
   * @param notifyAt where it receives NOTIFY; null: none is sent
   * @param notifyPort the port at that address
   */
  public record Secondary(
      Predicate<InetAddress> addresses,
      @Nullable TsigKey key,
      @Nullable InetAddress notifyAt,
      int notifyPort) {}
}
