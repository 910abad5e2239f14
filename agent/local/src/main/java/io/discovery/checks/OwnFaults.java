package io.discovery.checks;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.os.Descriptors;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.ThreadStarter;
import io.netty.util.NetUtil;

/** Shortages of the agent that make the check of a healthy service fail. */
public final class OwnFaults {
  private OwnFaults() {}

  /**
   * Returns whether a run has failed while the agent lacked something that it needed.
   *
   * @param begun the start of the run, by {@link Scheduler#nanos}
   */
  public static boolean explain(CheckKind kind, CheckStatus status, long begun) {
    // These kinds only warn if their program does not start.
    boolean warns = kind instanceof CheckKind.OsService || kind instanceof CheckKind.Resolver;
    if (status == CheckStatus.PASSING || (status == CheckStatus.WARNING && !warns)) {
      return false;
    }
    return Descriptors.areExhausted()
        || (ThreadStarter.SYSTEM.wasLimitedSince(begun) && needsThread(kind))
        || ((warns || kind instanceof CheckKind.Script) && !ThreadStarter.SYSTEM.hasRoom());
  }

  private static boolean needsThread(CheckKind kind) {
    return switch (kind) {
      case CheckKind.Tcp tcp -> isName(tcp.host());
      case CheckKind.Udp udp -> isName(udp.host());
      case CheckKind.Http http -> isName(http.url().host());
      case CheckKind.Grpc grpc -> isName(grpc.host());
      case CheckKind.H2Ping ping -> isName(ping.host());
      case CheckKind.Docker _ -> false;
      default -> true;
    };
  }

  private static boolean isName(String host) {
    return NetUtil.createByteArrayFromIpAddressString(host) == null;
  }
}
