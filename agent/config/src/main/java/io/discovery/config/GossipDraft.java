package io.discovery.config;

import io.discovery.document.Fields;
import io.discovery.document.SecretFields;
import io.discovery.document.secret.Secret;
import io.discovery.gossip.keys.Key;
import io.discovery.gossip.swim.Timing;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Settings of membership and gossip while they are read: joining, leaving and encryption. */
final class GossipDraft {
  /** As in Consul. */
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);

  /** As in Consul. */
  private static final Duration RECONNECT_TIMEOUT = Duration.ofDays(3);

  /** Upper bound of multipliers; a larger one would fill the network with gossip. */
  private static final int MAX_MULTIPLIER = 100;

  private static final String KEYGEN =
      "write what `discovery keygen` prints, the same on every agent";

  final Set<String> startJoin = new LinkedHashSet<>();
  final Set<String> retryJoin = new LinkedHashSet<>();
  String bindAddress = "";
  private Duration retryInterval = RETRY_INTERVAL;
  private int retryMax;
  private boolean rejoinAfterLeave;
  private Duration reconnectTimeout = RECONNECT_TIMEOUT;
  private @Nullable Boolean leaveOnTerminate;
  private @Nullable Boolean skipLeaveOnInterrupt;
  private Timing timing = Timing.LAN;
  private String encrypt = "";
  private boolean verifyIncoming = true;
  private boolean verifyOutgoing = true;
  private boolean keyringInMemory;

  void read(Fields fields) {
    startJoin.addAll(fields.textList("start_join"));
    retryJoin.addAll(fields.textList("retry_join"));
    bindAddress = fields.text("serf_lan", bindAddress);
    retryInterval = positive(fields, "retry_interval", retryInterval);
    retryMax = Math.toIntExact(fields.integer("retry_max", retryMax, 0, Integer.MAX_VALUE));
    rejoinAfterLeave = fields.bool("rejoin_after_leave", rejoinAfterLeave);
    reconnectTimeout = positive(fields, "reconnect_timeout", reconnectTimeout);
    if (fields.has("leave_on_terminate")) {
      leaveOnTerminate = fields.bool("leave_on_terminate", false);
    }
    if (fields.has("skip_leave_on_interrupt")) {
      skipLeaveOnInterrupt = fields.bool("skip_leave_on_interrupt", false);
    }
    Fields gossip = fields.child("gossip_lan");
    if (gossip != null) {
      timing = timing(gossip, timing);
      gossip.finish();
    }
    if (fields.has("encrypt")) {
      encrypt = SecretFields.text(fields, "encrypt").reveal();
    }
    String rejectionReason = rejectionReason(encrypt);
    if (!rejectionReason.isEmpty()) {
      fields.refuse("encrypt", rejectionReason, KEYGEN);
    }
    verifyIncoming = fields.bool("encrypt_verify_incoming", verifyIncoming);
    verifyOutgoing = fields.bool("encrypt_verify_outgoing", verifyOutgoing);
    keyringInMemory = fields.bool("disable_keyring_file", keyringInMemory);
  }

  private static Timing timing(Fields gossip, Timing before) {
    long probeInterval = nanos(gossip, "probe_interval", before.probeIntervalNanos());
    long probeTimeout = nanos(gossip, "probe_timeout", before.probeTimeoutNanos());
    if (probeTimeout >= probeInterval) {
      gossip.refuse(
          "probe_timeout",
          "is not shorter than probe_interval, so no time is left for indirect probes",
          "write a shorter time, such as half of probe_interval");
      return before;
    }
    return new Timing(
        probeInterval,
        probeTimeout,
        before.indirectProbes(),
        multiplier(gossip, "suspicion_mult", before.suspicionMultiplier()),
        before.suspicionMaxMultiplier(),
        before.awarenessMax(),
        nanos(gossip, "gossip_interval", before.gossipIntervalNanos()),
        multiplier(gossip, "gossip_nodes", before.gossipNodes()),
        multiplier(gossip, "retransmit_mult", before.retransmitMultiplier()),
        before.gossipToTheDeadNanos(),
        before.pushPullNanos(),
        before.streamNanos());
  }

  private static long nanos(Fields gossip, String key, long before) {
    return positive(gossip, key, Duration.ofNanos(before)).toNanos();
  }

  private static int multiplier(Fields gossip, String key, int before) {
    return Math.toIntExact(gossip.integer(key, before, 1, MAX_MULTIPLIER));
  }

  private static String rejectionReason(String key) {
    try {
      if (!key.isEmpty()) {
        Key _ = new Key(key);
      }
      return "";
    } catch (IllegalArgumentException e) {
      return "cannot be used: " + e.getMessage();
    }
  }

  /** Adopts the options of the command line. */
  void override(AgentOptions options) {
    retryJoin.addAll(options.servers);
    if (options.encrypt != null) {
      encrypt = options.encrypt;
    }
    if (options.rejoin != null) {
      rejoinAfterLeave = options.rejoin;
    }
  }

  static Duration positive(Fields fields, String key, Duration before) {
    Duration given = fields.duration(key, before);
    if (given.isZero() || given.isNegative()) {
      fields.refuse(key, "must be greater than zero", "write one such as 30s");
      return before;
    }
    return given;
  }

  /**
   * The complete settings. Two defaults depend on the kind of agent: a server that stops is
   * expected to return, a client is not.
   */
  AgentConfig.Gossip finish(boolean server, String bind, AgentConfig.Ports ports)
      throws ConfigException {
    String rejectionReason = rejectionReason(encrypt);
    if (!rejectionReason.isEmpty()) {
      throw new ConfigException("encrypt " + rejectionReason + "; " + KEYGEN);
    }
    return new AgentConfig.Gossip(
        bindAddress.isEmpty() ? bind : Addresses.checked("serf_lan", bindAddress),
        List.copyOf(Addresses.members("start_join", startJoin, ports)),
        List.copyOf(Addresses.members("retry_join", retryJoin, ports)),
        retryInterval,
        retryMax,
        rejoinAfterLeave,
        reconnectTimeout,
        timing,
        leaveOnTerminate == null ? !server : leaveOnTerminate,
        skipLeaveOnInterrupt == null ? server : skipLeaveOnInterrupt,
        new AgentConfig.Encryption(
            Secret.of(encrypt), verifyIncoming, verifyOutgoing, !keyringInMemory));
  }
}
