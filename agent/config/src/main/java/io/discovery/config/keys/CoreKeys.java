package io.discovery.config.keys;

import io.discovery.config.schema.ConfigSchema;
import io.discovery.config.schema.ConfigSection;
import java.util.List;
import java.util.stream.Stream;

/** The sections that every configuration has. */
public final class CoreKeys {
  private static final List<ConfigSection> SECTIONS =
      List.of(
          NodeKeys.SECTION,
          NetworkKeys.SECTION,
          MemberKeys.SECTION,
          AdvertiseKeys.SECTION,
          ServerKeys.SECTION,
          DnsKeys.SECTION,
          AclKeys.SECTION,
          AccessKeys.SECTION,
          TlsKeys.SECTION,
          ListenerKeys.SECTION);

  private CoreKeys() {}

  /** The schema of an agent with these features. */
  public static ConfigSchema with(List<ConfigSection> features) {
    return new ConfigSchema(Stream.concat(SECTIONS.stream(), features.stream()).toList());
  }
}
