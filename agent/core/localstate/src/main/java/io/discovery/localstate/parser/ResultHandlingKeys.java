package io.discovery.localstate.parser;

import io.discovery.document.Fields;
import io.discovery.localstate.definition.ResultHandling;
import java.time.Duration;
import java.util.List;

/** The keys that control how results change the status of a check. */
final class ResultHandlingKeys {
  /**
   * Maximum number of consecutive results that can be required: more than a day at one result per
   * minute.
   */
  private static final int MAX_RESULTS = 10_000;

  /**
   * Minimum time before a service is deregistered, as in Consul. A shorter time would deregister
   * services that are only restarting.
   */
  private static final Duration MIN_DEREGISTER_AFTER = Duration.ofMinutes(1);

  private static final DefinitionKey SUCCESSES =
      DefinitionKey.whole("success_before_passing", 0, MAX_RESULTS)
          .byDefault("0")
          .doc(
              "How many consecutive passing or warning results a critical check needs to recover.");

  private static final DefinitionKey WARNING =
      DefinitionKey.whole("failures_before_warning", 0, MAX_RESULTS)
          .byDefault("`failures_before_critical`")
          .doc("How many consecutive critical results set the check to warning.");

  private static final DefinitionKey FAILURES =
      DefinitionKey.whole("failures_before_critical", 0, MAX_RESULTS)
          .byDefault("0")
          .doc("How many consecutive critical results set the check to critical.");

  private static final DefinitionKey RETRY =
      DefinitionKey.time("retry_interval")
          .byDefault("`interval`")
          .doc("Replaces `interval` while the check needs more results to confirm a new status.");

  private static final DefinitionKey DEREGISTER =
      DefinitionKey.time("deregister_critical_service_after")
          .byDefault("never")
          .doc(
              "How long the check may be critical before its service is deregistered; at least"
                  + " `1m`.");

  private static final DefinitionKey OUTPUT =
      DefinitionKey.whole("output_max_size", 0, Integer.MAX_VALUE)
          .byDefault("4096")
          .doc("How many bytes of the output are kept, at most 4096.");

  private static final DefinitionKey LOW_FLAPS =
      DefinitionKey.whole("low_flap_threshold", 0, 100)
          .byDefault("20")
          .doc(
              "The rate of status changes, in percent, at which the check no longer counts as"
                  + " flapping.");

  private static final DefinitionKey HIGH_FLAPS =
      DefinitionKey.whole("high_flap_threshold", 0, 100)
          .byDefault("30")
          .doc("The rate of status changes, in percent, at which the check counts as flapping.");

  private static final DefinitionKey HOLD =
      DefinitionKey.bool("hold_while_flapping")
          .doc("Whether the check keeps its worst status while it is flapping.");

  static final List<DefinitionKey> ALL =
      List.of(SUCCESSES, WARNING, FAILURES, RETRY, DEREGISTER, OUTPUT, LOW_FLAPS, HIGH_FLAPS, HOLD);

  private ResultHandlingKeys() {}

  static ResultHandling read(Fields fields, String serviceId) {
    int critical = FAILURES.whole(fields, 0);
    int warning = WARNING.whole(fields, critical);
    if (warning > critical) {
      WARNING.refuse(
          fields,
          "must not exceed failures_before_critical (" + critical + "), but is higher",
          "write at most " + critical);
    }
    int output = OUTPUT.whole(fields, 0);
    if (output > ResultHandling.MAX_OUTPUT) {
      fields.noticeHarmless(
          OUTPUT.name(), "the maximum of 4096 bytes is used instead of this value");
    }
    return new ResultHandling(
        SUCCESSES.whole(fields, 0),
        warning,
        critical,
        RETRY.time(fields),
        end(fields, serviceId),
        output == 0 ? ResultHandling.MAX_OUTPUT : Math.min(output, ResultHandling.MAX_OUTPUT),
        flaps(fields));
  }

  /** 0 means the default threshold, as in Nagios. Clients send 0 for keys that they do not use. */
  private static ResultHandling.Flaps flaps(Fields fields) {
    int low = LOW_FLAPS.whole(fields, 0);
    int high = HIGH_FLAPS.whole(fields, 0);
    high = high == 0 ? ResultHandling.Flaps.DEFAULT.high() : high;
    if (low > high) {
      LOW_FLAPS.refuse(
          fields,
          "must not exceed high_flap_threshold (" + high + "), but is higher",
          "write at most " + high);
    }
    low = low == 0 ? Math.min(high, ResultHandling.Flaps.DEFAULT.low()) : low;
    return new ResultHandling.Flaps(low, high, HOLD.bool(fields));
  }

  /**
   * Adds notices for keys without effect: a status that a client reports, or that follows from
   * other checks, needs no confirmation.
   */
  static void noticeUncounted(Fields fields, String kind) {
    for (DefinitionKey key : List.of(SUCCESSES, WARNING, FAILURES)) {
      if (key.whole(fields, 0) > 1) {
        String reason =
            "has no effect on a check of the kind "
                + kind
                + ", which does not count consecutive results and ignores this value";
        fields.noticeHarmless(key.name(), reason);
      }
    }
    if (kind.equals(AliasKeys.KIND.name()) && HOLD.bool(fields)) {
      String reason =
          "an alias check only mirrors the status of other checks, so this value has no effect";
      fields.notice(HOLD.name(), reason, "set it on those checks");
    }
  }

  private static Duration end(Fields fields, String serviceId) {
    Duration end = DEREGISTER.time(fields);
    if (end.isZero()) {
      return end;
    }
    if (serviceId.isEmpty()) {
      fields.noticeHarmless(
          DEREGISTER.name(), "the check belongs to no service, so this value has no effect");
      return Duration.ZERO;
    }
    if (end.compareTo(MIN_DEREGISTER_AFTER) < 0) {
      fields.notice(
          DEREGISTER.name(), "the minimum of 1m is used instead of this value", "write 1m or more");
      return MIN_DEREGISTER_AFTER;
    }
    return end;
  }
}
