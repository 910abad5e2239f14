package io.discovery.doctor;

import io.discovery.os.CFunction;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/** Compares the clock with those of the servers, or else asks the kernel whether NTP sets it. */
final class ClockProbe {
  /** Raft and gossip do not depend on the time of day; certificates and logs do. In ms. */
  private static final long MAX_OFFSET = 5_000;

  /** The size of {@code struct timex} on 64-bit Linux, and the offset of {@code maxerror}. */
  private static final int TIMEX_BYTES = 208;

  private static final int MAXERROR_AT = 24;

  /** The kernel's {@code maxerror} of a clock that nothing sets, µs. */
  private static final long UNSYNCHRONIZED = 16_000_000;

  private static final String REMEDY = "run chrony or systemd-timesyncd";

  private ClockProbe() {}

  static List<Finding> examine(Future<ServerReports> reports)
      throws InterruptedException, NotExamined {
    List<Finding> compared;
    try {
      compared = compare(reports.get());
    } catch (ExecutionException e) {
      // The probe of the ports reports it.
      compared = List.of();
    }
    if (!compared.isEmpty()) {
      return compared;
    }
    return List.of(
        isSynchronized()
            ? Finding.ok(
                "the clock is synchronized according to the kernel; it was not compared with a"
                    + " server's clock")
            : Finding.warning(
                "the kernel reports that the clock is not synchronized; the clock was not compared"
                    + " with a server's clock",
                REMEDY));
  }

  /** Counts only the offset that the duration of the request cannot explain. */
  static List<Finding> compare(ServerReports reports) {
    List<Finding> found = new ArrayList<>();
    List<String> agreeing = new ArrayList<>();
    for (ProbeJson server : reports.servers()) {
      if (server.error().isEmpty()) {
        long ahead = reports.asked() - server.began();
        long behind = server.ended() - reports.answered();
        long offset = Math.max(ahead, behind);
        if (offset > MAX_OFFSET) {
          found.add(
              Finding.problem(
                  "the clock is %d s %s that of %s"
                      .formatted(
                          offset / 1_000, ahead > behind ? "ahead of" : "behind", server.server()),
                  REMEDY + " on both machines"));
        } else {
          agreeing.add(server.server());
        }
      }
    }
    if (!agreeing.isEmpty()) {
      found.addFirst(Finding.ok("agrees with " + String.join(", ", agreeing)));
    }
    return found;
  }

  /** As timedatectl decides it: chrony may set the flag STA_UNSYNC although it synchronizes. */
  private static boolean isSynchronized() throws NotExamined {
    try (Arena arena = Arena.ofConfined()) {
      // With modes of 0 the call only reads.
      MemorySegment timex = arena.allocate(TIMEX_BYTES, Long.BYTES);
      CFunction adjtimex = new CFunction("adjtimex");
      if (adjtimex.call(timex.address()) < 0) {
        throw new NotExamined(
            "cannot ask the kernel whether the clock is synchronized (adjtimex failed with errno "
                + adjtimex.errno()
                + ")",
            "see timedatectl");
      }
      return CFunction.fields(timex).getLong(MAXERROR_AT) < UNSYNCHRONIZED;
    }
  }
}
