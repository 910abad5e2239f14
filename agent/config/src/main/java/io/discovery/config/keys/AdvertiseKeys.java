package io.discovery.config.keys;

import io.discovery.config.address.ChosenAddress;
import io.discovery.config.address.InterfaceAddress;
import io.discovery.config.address.OwnAddress;
import io.discovery.config.address.TemplateAddress;
import io.discovery.config.schema.ConfigException;
import io.discovery.config.schema.ConfigException.Kind;
import io.discovery.config.schema.ConfigKey;
import io.discovery.config.schema.ConfigSection;
import io.discovery.config.schema.ConfigValues;
import io.discovery.os.FileFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;

/** Derives the advertised address from the keys of the network and of the members. */
public final class AdvertiseKeys {
  static final ConfigSection SECTION = new ConfigSection();

  /** The address of this node that is sent to other agents and clients. */
  public static final ConfigKey<OwnAddress> ADDRESS = SECTION.derive(AdvertiseKeys::address);

  private AdvertiseKeys() {}

  private static OwnAddress address(ConfigValues config) throws ConfigException {
    if (!config.get(NetworkKeys.GIVEN_ADVERTISE).isEmpty()) {
      return configured(config, NetworkKeys.GIVEN_ADVERTISE);
    }
    if (!InetAddress.ofLiteral(config.get(NetworkKeys.BIND)).isAnyLocalAddress()) {
      return configured(config, NetworkKeys.BIND);
    }
    // Other members would get no answer at any other address.
    InetAddress gossip = InetAddress.ofLiteral(config.get(MemberKeys.BIND));
    if (!gossip.isAnyLocalAddress() && !gossip.isLoopbackAddress()) {
      return configured(config, MemberKeys.GIVEN_BIND);
    }
    String data = config.get(NodeKeys.DATA_DIR);
    ChosenAddress chosen =
        new ChosenAddress(
            host(), config.get(MemberKeys.SERVERS), data.isEmpty() ? null : Path.of(data));
    if (!chosen.exists()) {
      throw new ConfigException(
          Kind.CONDITIONAL,
          "this machine has only loopback and link-local addresses",
          "connect it to a network, or set" + " bind_addr or advertise_addr");
    }
    return chosen;
  }

  private static OwnAddress configured(ConfigValues config, ConfigKey<String> key)
      throws ConfigException {
    String written = config.unchecked(key);
    String address = config.get(key);
    if (AddressTemplate.isTemplate(written)) {
      for (InterfaceAddress each : host()) {
        if (each.text().equals(address)) {
          return new TemplateAddress(each, host -> new AddressTemplate(host).expand(written));
        }
      }
    }
    return new OwnAddress.Fixed(address);
  }

  private static List<InterfaceAddress> host() throws ConfigException {
    try {
      return InterfaceAddress.ofHost();
    } catch (IOException e) {
      throw new ConfigException(
          Kind.CONDITIONAL,
          "the machine's addresses cannot be listed (" + FileFailure.why(e) + ")",
          "set advertise_addr");
    }
  }
}
