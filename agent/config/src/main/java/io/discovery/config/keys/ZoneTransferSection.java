package io.discovery.config.keys;

import io.discovery.dns.transfer.TransferSettings;
import io.discovery.dns.transfer.TsigKey;
import io.discovery.dns.wire.SoaTimers;
import io.discovery.document.Fields;
import io.discovery.document.SecretFields;
import io.discovery.os.AddressRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the key {@code zone_transfer}. */
final class ZoneTransferSection {
  /** A secondary that has missed NOTIFY is at most a minute behind. */
  private static final Duration REFRESH = Duration.ofMinutes(1);

  private static final Duration RETRY = Duration.ofSeconds(10);

  /** Longer than a weekend, during which nobody may repair the servers. */
  private static final Duration EXPIRE = Duration.ofDays(7);

  /** By default, BIND refuses a whole zone in which one name has more records of a type. */
  private static final int RECORDS = 100;

  /** As many addresses as the longest message has space for. */
  private static final int MAX_RECORDS = 4_096;

  /** Each may take two sockets for NOTIFY. */
  private static final int MAX_SECONDARIES = 64;

  /** A shorter secret could be guessed, in bytes. */
  private static final int MIN_SECRET = 16;

  private static final int DNS_PORT = 53;
  private static final int LAST_PORT = 65_535;

  /** Algorithm and secret by the name of the key. */
  private final Map<String, String> keys = new HashMap<>();

  private ZoneTransferSection() {}

  /** Returns the settings; null if no secondary is listed. */
  static @Nullable TransferSettings read(Fields fields) {
    ZoneTransferSection section = new ZoneTransferSection();
    List<TransferSettings.Secondary> secondaries = new ArrayList<>();
    for (Fields each : fields.children("secondaries")) {
      secondaries.add(section.secondary(each));
    }
    if (secondaries.size() > MAX_SECONDARIES) {
      fields.refuse(
          "secondaries",
          "has more than " + MAX_SECONDARIES + " entries",
          "list a network instead of single hosts, or let secondaries transfer from each other");
    }
    SoaTimers timers =
        new SoaTimers(
            seconds(fields, "refresh", REFRESH),
            seconds(fields, "retry", RETRY),
            seconds(fields, "expire", EXPIRE));
    if (timers.expire() < timers.refresh() + timers.retry()) {
      fields.refuse(
          "expire", "is too short", "write at least the sum of \"refresh\" and \"retry\"");
    }
    int records = Math.toIntExact(fields.integer("max_records", RECORDS, 1, MAX_RECORDS));
    return secondaries.isEmpty() ? null : new TransferSettings(secondaries, timers, records);
  }

  private static int seconds(Fields fields, String key, Duration fallback) {
    long seconds = fields.duration(key, fallback).toSeconds();
    if (seconds < 1) {
      fields.refuse(key, "is shorter than a second", "write " + fallback.toSeconds() + "s");
    }
    return Math.toIntExact(seconds);
  }

  private TransferSettings.Secondary secondary(Fields fields) {
    String address = fields.text("address", "");
    int port = Math.toIntExact(fields.integer("port", DNS_PORT, 1, LAST_PORT));
    boolean single = !address.isEmpty() && !address.contains("/");
    boolean notifies = fields.bool("notify", single);
    TsigKey key = key(fields);
    if (notifies && !single) {
      fields.refuse(
          "notify", "works only for a single host", "set \"address\" to a single IP address");
    }
    if (address.isEmpty()) {
      if (!fields.has("key_name") && !fields.has("key_secret")) {
        fields.refuse("", "has neither \"address\" nor \"key_name\"", "write at least one of them");
      }
      return new TransferSettings.Secondary(_ -> key != null, key, null, port);
    }
    try {
      AddressRange range = AddressRange.parse(address);
      return new TransferSettings.Secondary(
          range::contains, key, notifies ? range.network() : null, port);
    } catch (IllegalArgumentException e) {
      fields.refuse(
          "address",
          "is not an IP address or a network",
          "write an address or network such as 192.0.2.53 or 192.0.2.0/24; set the port with"
              + " the key \"port\"");
      return new TransferSettings.Secondary(_ -> false, null, null, port);
    }
  }

  /** Returns null if there is no key, or if it is refused. */
  private @Nullable TsigKey key(Fields fields) {
    String name = fields.text("key_name", "").toLowerCase(Locale.ROOT);
    String text = SecretFields.text(fields, "key_secret").reveal();
    String algorithm = fields.text("key_algorithm", TsigKey.ALGORITHMS.getFirst());
    if (!fields.has("key_name") && !fields.has("key_secret") && !fields.has("key_algorithm")) {
      return null;
    }
    byte[] secret = decode(text);
    if (!TsigKey.isName(name)) {
      fields.refuse(
          "key_name",
          "is missing or not a DNS name",
          "write the TSIG key's name as it is configured on the secondary");
    } else if (!TsigKey.ALGORITHMS.contains(algorithm)) {
      fields.refuse(
          "key_algorithm", "is not supported", "write " + String.join(" or ", TsigKey.ALGORITHMS));
    } else if (secret.length < MIN_SECRET) {
      fields.refuse(
          "key_secret",
          "is missing, not base64, or shorter than " + MIN_SECRET + " bytes",
          "generate a secret with \"discovery keygen\" or \"tsig-keygen\"");
    } else {
      TsigKey key = new TsigKey(name, algorithm, secret);
      String earlier = keys.putIfAbsent(key.toString(), algorithm + text);
      if (earlier != null && !earlier.equals(algorithm + text)) {
        fields.refuse(
            "key_name",
            "another TSIG key with a different secret or algorithm has the same name",
            "give each TSIG key its own name");
      }
      return key;
    }
    return null;
  }

  private static byte[] decode(String base64) {
    try {
      return Base64.getDecoder().decode(base64);
    } catch (IllegalArgumentException e) {
      return new byte[0];
    }
  }
}
