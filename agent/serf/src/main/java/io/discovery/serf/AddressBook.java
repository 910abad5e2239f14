package io.discovery.serf;

import io.discovery.gossip.message.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

/**
 * Resolves the addresses of members that operators or clients have given. Its methods block,
 * because they look up names.
 */
final class AddressBook {
  /** Limit of addresses that are tried for one name. */
  private static final int MAX_ADDRESSES = 16;

  private final InetSocketAddress listen;
  private final Endpoint advertised;

  /**
   * @param listen address on which this member listens
   * @param advertised address that this member publishes to others
   */
  AddressBook(InetSocketAddress listen, Endpoint advertised) {
    this.listen = listen;
    this.advertised = advertised;
  }

  /**
   * Returns all addresses of {@code host}, {@code host:port} or an IP address with or without a
   * port.
   *
   * @throws IOException with the error of the name lookup, or with the expected format of an
   *     address
   */
  List<Endpoint> find(String address) throws IOException {
    int colon = address.lastIndexOf(':');
    boolean bare = colon < 0 || (address.indexOf(':') < colon && !address.startsWith("["));
    boolean bracketed = address.endsWith("]");
    String host = bare || bracketed ? address : address.substring(0, colon);
    int port = bare || bracketed ? listen.getPort() : port(address, address.substring(colon + 1));
    if (host.startsWith("[") && host.endsWith("]")) {
      host = host.substring(1, host.length() - 1);
    }
    if (host.isBlank()) {
      throw new IOException("\"" + address + "\" is not an address; use host or host:port");
    }
    List<Endpoint> found = new ArrayList<>();
    try {
      for (InetAddress each : InetAddress.getAllByName(host)) {
        found.add(new Endpoint(each, port));
      }
    } catch (UnknownHostException e) {
      throw new IOException("the name " + host + " cannot be resolved", e);
    }
    return found.subList(0, Math.min(found.size(), MAX_ADDRESSES));
  }

  private static int port(String address, String port) throws IOException {
    try {
      int number = Integer.parseInt(port);
      if (number > 0 && number <= 0xffff) {
        return number;
      }
    } catch (NumberFormatException e) {
      // reported below
    }
    throw new IOException("\"" + address + "\" has no valid port after its colon");
  }

  /** Whether an address is one of this member itself. */
  boolean isSelf(Endpoint endpoint) {
    if (endpoint.equals(advertised)) {
      return true;
    }
    if (endpoint.port() != listen.getPort()) {
      return false;
    }
    try {
      return listen.getAddress().isAnyLocalAddress()
          ? NetworkInterface.getByInetAddress(endpoint.address()) != null
          : listen.getAddress().equals(endpoint.address());
    } catch (IOException e) {
      return false;
    }
  }
}
