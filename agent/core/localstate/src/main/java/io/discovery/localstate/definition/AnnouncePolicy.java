package io.discovery.localstate.definition;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * When a new service from a file is announced, that is, when it may be answered: the key {@code
 * announce} of its definition. A client that registers a service over the API does so once the
 * service is ready, so the API does not accept this key.
 *
 * <p>While a service waits, it has a critical check whose id is {@link #checkId}. No other check
 * may use an id with this prefix.
 */
public enum AnnouncePolicy {
  /** As soon as it is declared; its checks decide. The default. */
  AT_ONCE,

  /**
   * After the Puppet run that creates the definition: the run may install what the service needs
   * only later.
   */
  AFTER_RUN;

  /** Prefix of the ids of the checks that hold back a new service. */
  public static final String CHECK_PREFIX = "announce:";

  /** Why such ids are refused in definitions, and the remedy. */
  public static final String RESERVED =
      "ids that begin with \"" + CHECK_PREFIX + "\" are reserved for the agent; choose another id";

  /** The value of the key in definitions. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The policy for a value of the key; empty if there is none. */
  public static Optional<AnnouncePolicy> parse(String word) {
    return Stream.of(values()).filter(each -> each.word().equals(word)).findFirst();
  }

  /** Id of the check that holds back the service and gives the reason. */
  public static String checkId(String serviceId) {
    return CHECK_PREFIX + serviceId;
  }

  /** Whether an id is one of those that {@link #checkId} gives. */
  public static boolean isCheckId(String checkId) {
    return checkId.startsWith(CHECK_PREFIX);
  }

  /** The service that the check with this id holds back, or null for any other check. */
  public static @Nullable String serviceOf(String checkId) {
    return isCheckId(checkId) ? checkId.substring(CHECK_PREFIX.length()) : null;
  }
}
