package io.discovery.datacenters;

import io.discovery.acl.Caller;
import io.discovery.catalog.values.Addresses;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.federation.DatacenterSettings;
import io.discovery.federation.Directory;
import io.discovery.os.HostPort;
import io.discovery.rpc.DatacenterHandler;
import io.discovery.runtime.Threads;
import io.discovery.tls.CertificateWatch;
import io.discovery.tls.Tls;
import io.discovery.tls.TlsFiles;
import io.discovery.tls.TlsSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Decides which servers may speak for another datacenter. Any thread, unless stated otherwise. */
final class DatacenterPolicy {
  private static final System.Logger LOG = System.getLogger("io.discovery.datacenters");

  /** The certificates for a datacenter with an authority of its own, or why they cannot be read. */
  private record Authority(
      DatacenterSettings settings,
      @Nullable Tls tls,
      @Nullable CertificateWatch watch,
      String problem) {}

  private final ServerDatacenters.Settings settings;
  private final Predicate<InetAddress> trusted;
  private final Map<String, Authority> authorities = new ConcurrentHashMap<>();
  private final Map<String, Set<InetAddress>> resolved = new ConcurrentHashMap<>();
  private final Set<String> resolving = ConcurrentHashMap.newKeySet();

  /**
   * @param trusted whether an address is in {@code access.trusted_addresses}
   */
  DatacenterPolicy(ServerDatacenters.Settings settings, Predicate<InetAddress> trusted) {
    this.settings = settings;
    this.trusted = trusted;
  }

  /**
   * Reads the authorities that are new or were unreadable, and looks up host names. Blocks. One
   * thread.
   */
  void update(Directory directory) {
    for (String name : List.copyOf(authorities.keySet())) {
      Authority known = authorities.get(name);
      if (known != null && !known.settings().equals(directory.declared().get(name))) {
        authorities.remove(name);
        close(known);
      }
    }
    for (DatacenterSettings each : directory.declared().values()) {
      Authority known = authorities.get(each.name());
      if (!each.caFile().isEmpty() && (known == null || known.tls() == null)) {
        authorities.put(each.name(), read(each));
      }
    }
    Set<String> hosts = new HashSet<>(hosts(directory.admitted("")));
    directory.names().forEach(each -> hosts.addAll(hosts(directory.admitted(each))));
    resolved.keySet().retainAll(hosts);
    hosts.forEach(this::resolve);
  }

  private Authority read(DatacenterSettings datacenter) {
    Tls own = ownTls();
    try {
      if (own == null) {
        throw new IOException(
            "the other datacenter's entry in \"datacenters\" sets ca_file, but this server has no"
                + " certificate or no CA of its own; set cert_file, key_file and ca_file for the"
                + " server itself");
      }
      TlsSettings base = own.settings();
      TlsFiles files =
          new TlsFiles(
              datacenter.caFile(),
              base.files().certificate(),
              base.files().key(),
              datacenter.crlFile());
      Tls tls =
          Tls.read(
              "datacenter-" + datacenter.name(),
              new TlsSettings(
                  files,
                  true,
                  true,
                  true,
                  Set.of(),
                  base.altNames(),
                  base.protocols(),
                  base.cipherSuites(),
                  false,
                  List.of()));
      return new Authority(datacenter, tls, CertificateWatch.start(List.of(tls)), "");
    } catch (IOException e) {
      return new Authority(
          datacenter, null, null, "datacenter " + datacenter.name() + ": " + e.getMessage());
    }
  }

  /** On a thread of its own, because a look-up may take long. */
  private void resolve(String host) {
    InetAddress literal = Addresses.literal(host);
    if (literal != null) {
      resolved.put(host, Set.of(literal));
    } else if (resolving.add(host)) {
      Threads.start("datacenter-names", () -> lookUp(host));
    }
  }

  private void lookUp(String host) {
    try {
      resolved.put(host, Set.copyOf(List.of(InetAddress.getAllByName(host))));
    } catch (UnknownHostException e) {
      // The last addresses stay, and the dialer reports the error.
    } finally {
      resolving.remove(host);
    }
  }

  private static List<String> hosts(List<String> addresses) {
    return addresses.stream().map(each -> FoldedNames.fold(HostPort.of(each).host())).toList();
  }

  private @Nullable Tls ownTls() {
    Tls tls = settings.tls();
    return tls == null
            || tls.settings().files().certificate().isEmpty()
            || tls.settings().files().authorities().isEmpty()
        ? null
        : tls;
  }

  /** See {@link DatacenterHandler#tls}. */
  @Nullable Tls tls(Directory directory, String datacenter) {
    if (!Directory.isName(datacenter)) {
      throw new IllegalArgumentException("the name of the peer's datacenter is invalid");
    }
    DatacenterSettings declared = directory.declared().get(datacenter);
    if (declared == null || declared.caFile().isEmpty()) {
      return declared == null || declared.tls() ? ownTls() : null;
    }
    Authority authority = authorities.get(datacenter);
    if (authority == null || authority.tls() == null) {
      throw new IllegalArgumentException(
          authority == null
              ? "the server has not yet loaded the ca_file for datacenter " + datacenter
              : authority.problem());
    }
    return authority.tls();
  }

  /** See {@link DatacenterHandler#refusal}. */
  @Nullable String refusal(Directory directory, DatacenterHandler.Peer peer) {
    String name = peer.datacenter();
    DatacenterSettings declared = directory.declared().get(name);
    Set<String> certnames = peer.certnames();
    if (directory.names().size() >= Directory.MAX_DATACENTERS
        && !directory.names().contains(name)) {
      return "the servers of %s cannot add another datacenter, because they already know the maximum of %d datacenters; remove one first"
          .formatted(directory.own(), Directory.MAX_DATACENTERS);
    }
    if (certnames == null) {
      return isNamed(directory, peer)
          ? null
          : ("the servers of %s do not admit %s as a server of %s; on those servers, add the"
                  + " address to retry_join_wan or \"datacenters\", or run \"discovery join -wan\"")
              .formatted(directory.own(), peer.address().getHostAddress(), name);
    }
    Set<String> expected = new TreeSet<>(declared == null ? Set.of() : declared.certnames());
    if (expected.isEmpty()) {
      Tls own = ownTls();
      // Within this datacenter, too, each certificate of the authority may be that of a server
      // then.
      boolean anyName =
          own != null
              && own.settings().names().isEmpty()
              && (declared == null || declared.caFile().isEmpty());
      if (anyName && isNamed(directory, peer)) {
        return null;
      }
      expected.addAll(hosts(directory.configured(name)));
      settings
          .domains()
          .forEach(domain -> expected.add("server." + name + "." + FoldedNames.fold(domain)));
    }
    return Collections.disjoint(expected, certnames)
        ? ("the servers of %s do not admit the certificate of %s as a server of %s; on those"
                + " servers, add the certname to server_certnames in the \"datacenters\" entry")
            .formatted(directory.own(), certnames, name)
        : null;
  }

  private boolean isNamed(Directory directory, DatacenterHandler.Peer peer) {
    List<String> admitted = directory.admitted(peer.datacenter());
    if (!peer.dialed().isEmpty()) {
      return admitted.contains(peer.dialed());
    }
    // Every user of this machine can connect from its address, which retry_join_wan may contain.
    if (peer.identity().caller() instanceof Caller.LocalUser user && !user.privileged()) {
      return false;
    }
    return trusted.test(peer.address())
        || hosts(admitted).stream()
            .anyMatch(host -> resolved.getOrDefault(host, Set.of()).contains(peer.address()));
  }

  void close() {
    authorities.values().forEach(DatacenterPolicy::close);
  }

  private static void close(Authority authority) {
    try {
      if (authority.watch() != null) {
        authority.watch().close();
      }
    } catch (IOException e) {
      LOG.log(System.Logger.Level.DEBUG, "watch of certificates not closed", e);
    }
  }
}
