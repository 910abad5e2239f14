package io.discovery.config.keys;

import io.discovery.config.schema.ConfigException;
import io.discovery.config.schema.ConfigException.Kind;
import io.discovery.document.DisplayText;
import io.discovery.os.FileFailure;
import io.discovery.os.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Parses addresses of the configuration. It uses no resolver, because a start must not wait for
 * one.
 */
public final class Addresses {
  private static final Pattern HOST = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]{0,252})");

  private static final Pattern HOST_AND_PORT =
      Pattern.compile("(" + HOST.pattern() + "|\\[[0-9A-Fa-f:.]+\\]):[0-9]{1,5}");

  private static final int DNS_PORT = 53;
  private static final int LAST_PORT = 65_535;

  private Addresses() {}

  /** The host's name according to the kernel; no resolver is used. */
  static String hostName() throws ConfigException {
    try {
      return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
    } catch (IOException e) {
      throw new ConfigException(
          Kind.CONDITIONAL,
          "the host name cannot be read (" + FileFailure.why(e) + ")",
          "set node_name");
    }
  }

  /** Returns the address if it is a literal IP address, and refuses it otherwise. */
  static String checked(String key, String address) throws ConfigException {
    if (!isLiteral(address)) {
      throw ConfigException.of(
          key, address, "is not an IP address", "write an address such as 127.0.0.1 or ::1");
    }
    return address;
  }

  /** Expands a template, and checks the address unless there is none. */
  static String optional(String key, String text) throws ConfigException {
    String address = AddressTemplate.expand(key, text);
    return address.isEmpty() ? address : checked(key, address);
  }

  /** Expands a template, and checks each of the addresses. */
  static String several(String key, String text) throws ConfigException {
    String addresses = AddressTemplate.expand(key, text);
    for (String address : words(addresses)) {
      checked(key, address);
    }
    return addresses;
  }

  /** Splits a list that is separated by white space. */
  static List<String> words(String text) {
    return text.isBlank() ? List.of() : List.of(text.strip().split("\\s+", -1));
  }

  private static boolean isLiteral(String address) {
    if (address.indexOf(':') < 0 && !address.matches("[0-9]+(\\.[0-9]+){3}")) {
      return false;
    }
    try {
      // ofLiteral never resolves a name.
      return InetAddress.ofLiteral(address) != null;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /** Addresses of other name servers: {@code ip} or {@code ip:port}. */
  static List<InetSocketAddress> recursors(List<String> addresses) throws ConfigException {
    List<InetSocketAddress> found = new ArrayList<>();
    for (String each : addresses) {
      boolean withPort = !isLiteral(each) && HOST_AND_PORT.matcher(each).matches();
      HostPort at = withPort ? HostPort.of(each) : new HostPort(each, DNS_PORT);
      String host = checked("recursors", at.host());
      if (at.port() < 1 || at.port() > LAST_PORT) {
        throw new ConfigException(
            "recursors "
                + DisplayText.quoted(each)
                + " has a port that is not between 1 and "
                + LAST_PORT,
            "write IP or IP:PORT");
      }
      found.add(new InetSocketAddress(InetAddress.ofLiteral(host), at.port()));
    }
    return found;
  }

  /**
   * Addresses on which HTTP or HTTPS listens: {@code ip:port}, or the path of a socket unchanged.
   */
  static List<String> http(String key, List<String> addresses, int port) throws ConfigException {
    List<String> found = new ArrayList<>();
    for (String address : addresses) {
      if (address.startsWith("unix://")) {
        found.add(address);
      } else if (port >= 0) {
        found.add(new HostPort(checked(key, address), port).toString());
      }
    }
    return found;
  }

  /**
   * Addresses of other servers, each with the server port. A port in {@code retry_join} is that of
   * the member's gossip, so it is replaced; a server announces itself on which port it listens
   * otherwise.
   */
  static List<String> servers(Collection<String> addresses, int serverPort) throws ConfigException {
    Set<String> found = new LinkedHashSet<>();
    for (String address : addresses) {
      found.add(host("retry_join", address.strip()) + ":" + serverPort);
    }
    return List.copyOf(found);
  }

  /** The host of an address with or without a port; an IPv6 address is in brackets. */
  public static String host(String key, String address) throws ConfigException {
    if (isLiteral(address)) {
      return address.indexOf(':') >= 0 && !address.startsWith("[") ? "[" + address + "]" : address;
    }
    if (HOST.matcher(address).matches()) {
      return address;
    }
    if (HOST_AND_PORT.matcher(address).matches()) {
      return address.substring(0, address.lastIndexOf(':'));
    }
    throw ConfigException.of(
        key,
        address,
        "is not the address of a server",
        "write an address such as 10.0.0.2, [fd00::2]:8301 or" + " server1.example.lan");
  }
}
