package io.discovery.rolling.part;

import io.discovery.document.shell.ShellWords;
import java.util.Collection;

/**
 * A reason to distrust a change although the checks of its instances pass. Each may be intended, so
 * an operator can accept it. The order is part of {@code rolling.proto}.
 */
public enum Doubt {
  /** Puppet's catalog no longer declares an instance. */
  REMOVED,
  /** An instance has fewer checks. */
  FEWER_CHECKS,
  /** Other machines can no longer connect to an instance. */
  UNREACHABLE,
  /** A check now passes by a redirect to another host. */
  REDIRECTED,
  /** Another service of the machine has become critical. */
  OTHER_SERVICE;

  /** Whether there are doubts, and they only say that something is no longer declared. */
  public static boolean areLosses(Collection<Doubt> all) {
    return !all.isEmpty() && all.stream().allMatch(it -> it == REMOVED || it == FEWER_CHECKS);
  }

  /** The command that accepts the doubts about a service. */
  public static String remedy(String service) {
    return ShellWords.of("discovery", "rolling", "accept", "-service", service);
  }
}
