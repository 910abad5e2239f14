package io.discovery.config.keys;

import io.discovery.backend.access.AccessConfig;
import io.discovery.config.schema.ConfigKey;
import io.discovery.config.schema.ConfigSection;
import io.discovery.config.schema.ConfigValues;
import io.discovery.config.schema.FollowedKey;
import io.discovery.document.Fields;
import io.discovery.document.LogText;
import io.discovery.os.AddressRange;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The keys {@code access}, {@code audit} and {@code policies}. */
public final class AccessKeys {
  static final ConfigSection SECTION =
      new ConfigSection()
          .describe("access", "Who may do what. See docs/operate/security.md.")
          .describe(
              "access.trusted_users",
              "Local users whom the API trusts like root: they may read and write whatever this"
                  + " machine may.")
          .describe(
              "access.allowed_hosts",
              "Further host names under which clients may reach the API over plain HTTP, such as"
                  + " *.example.lan.")
          .describe(
              "access.allowed_origins",
              "Other web sites, such as https://tools.example.lan, that may send write requests to"
                  + " the API from a browser.")
          .describe("audit", "The log of who has changed what. See docs/operate/security.md.");

  private static final ConfigKey<Optional<Boolean>> ENFORCING =
      SECTION
          .key("access.mode", Optional.empty(), AccessKeys::enforcing)
          .doc(
              "`enforcing` denies unauthorized requests; `permissive` allows and reports them. Both"
                  + " modes deny what the client's ACL token forbids. Default: enforcing; for a"
                  + " client agent, the mode of its servers.");
  private static final ConfigKey<List<AddressRange>> ADDRESSES =
      SECTION
          .list("access.trusted_addresses", AccessKeys::ranges)
          .doc(
              "Trusted addresses and networks. API clients that connect from them may read and"
                  + " write whatever this machine may. Servers also admit agents from these"
                  + " addresses.");
  private static final ConfigKey<List<String>> USERS = SECTION.texts("access.trusted_users");
  private static final ConfigKey<List<String>> HOSTS = SECTION.texts("access.allowed_hosts");
  private static final ConfigKey<List<String>> ORIGINS = SECTION.texts("access.allowed_origins");
  private static final ConfigKey<Duration> MAX_STALE =
      SECTION
          .positive("access.max_stale", AccessConfig.MAX_STALE)
          .doc(
              "How long the last known policies and tokens stay valid while there is no leader."
                  + " Default: 24h.");

  private static final ConfigKey<Boolean> AUDITS =
      SECTION
          .bool("audit.enabled", true)
          .doc("Whether the agent writes the audit log. Default: true.");
  private static final ConfigKey<String> AUDIT_PATH =
      SECTION
          .text("audit.path", "audit.log")
          .refuseIf(
              path -> path.isBlank() || path.contains("\0"),
              "is not the name of a file",
              "write a path such as /var/log/discovery/audit.log")
          .doc("File to which the audit log is appended. Default: audit.log in data_dir.");
  private static final ConfigKey<Long> ROTATE_BYTES =
      SECTION
          .key(
              "audit.rotate_bytes",
              16L << 20,
              (fields, name, before) -> fields.integer(name, before, 4 << 10, Long.MAX_VALUE))
          .doc(
              "Size in bytes at which the audit log is rotated. Default: 16777216, which is 16"
                  + " MiB.");
  private static final ConfigKey<Integer> MAX_FILES =
      SECTION
          .integer("audit.rotate_max_files", 3, 1, 1_000)
          .doc("Number of rotated audit logs that are kept. Default: 3.");

  public static final ConfigKey<AccessConfig> ACCESS = SECTION.derive(AccessKeys::access);

  public static final FollowedKey<PolicyFiles.Declared> POLICIES =
      SECTION.follow(
          PolicyReader.KEY,
          "Grants permissions to machines according to their certificates. Only servers use this"
              + " key. See docs/operate/policies.md.",
          PolicyFiles::new);

  private AccessKeys() {}

  private static Optional<Boolean> enforcing(Fields access, String key, Optional<Boolean> before) {
    String mode = access.text(key, "").toLowerCase(Locale.ROOT);
    if (!List.of("", "enforcing", "permissive").contains(mode)) {
      access.refuse(key, "is not a mode", "write \"enforcing\" or \"permissive\"");
    }
    return mode.isEmpty() ? before : Optional.of(mode.equals("enforcing"));
  }

  private static List<AddressRange> ranges(Fields access, String key) {
    List<AddressRange> ranges = new ArrayList<>();
    for (String each : access.textList(key)) {
      try {
        ranges.add(AddressRange.parse(each.strip()));
      } catch (IllegalArgumentException e) {
        access.refuse(
            key,
            "contains " + LogText.value(each) + ", which is not an IP address or a network",
            "write an address or network such as 192.0.2.7 or 192.0.2.0/24");
      }
    }
    return ranges;
  }

  private static Set<String> lowerCase(List<String> names) {
    return Set.copyOf(names.stream().map(each -> each.strip().toLowerCase(Locale.ROOT)).toList());
  }

  private static AccessConfig access(ConfigValues config) {
    AccessConfig.Audit audit =
        new AccessConfig.Audit(
            Path.of(config.get(AUDIT_PATH)), config.get(ROTATE_BYTES), config.get(MAX_FILES));
    return new AccessConfig(
        config.get(ENFORCING).orElse(null),
        lowerCase(config.get(TlsKeys.SERVER_CERTNAMES)),
        TlsKeys.identifiesMachines(config),
        config.get(ADDRESSES),
        Set.copyOf(config.get(USERS)),
        lowerCase(config.get(HOSTS)),
        lowerCase(config.get(ORIGINS)),
        AclKeys.maxStale(config, config.get(MAX_STALE)),
        AclKeys.acl(config),
        config.get(AUDITS) ? audit : null);
  }
}
