package io.discovery.agent;

import io.discovery.agent.dns.AgentDnsCatalog;
import io.discovery.agent.dns.DnsServer;
import io.discovery.agent.dns.NodeDistances;
import io.discovery.agent.dns.RecursionClients;
import io.discovery.agent.dns.StoredAnswers;
import io.discovery.agent.dns.UdpSockets;
import io.discovery.agent.dns.ZoneTransfers;
import io.discovery.agent.info.SelfInfo;
import io.discovery.api.HttpApi;
import io.discovery.api.parts.AgentParts;
import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.fleet.LookupSink;
import io.discovery.config.AgentConfig;
import io.discovery.config.address.InterfaceAddress;
import io.discovery.config.keys.DnsKeys;
import io.discovery.config.keys.ListenerKeys;
import io.discovery.config.keys.MemberKeys;
import io.discovery.config.keys.NetworkKeys;
import io.discovery.config.keys.NodeKeys;
import io.discovery.config.keys.ServerKeys;
import io.discovery.config.keys.SocketPermissions;
import io.discovery.config.keys.TlsKeys;
import io.discovery.dns.DnsSettings;
import io.discovery.dns.ServiceTtls;
import io.discovery.dns.transfer.TransferSettings;
import io.discovery.document.Diagnosis;
import io.discovery.os.AddressRange;
import io.discovery.os.FileFailure;
import io.discovery.os.HostPort;
import io.discovery.os.PortHolder;
import io.discovery.runtime.Scheduler;
import io.discovery.serf.Gossip;
import io.discovery.server.RpcServices;
import io.discovery.server.ServerCluster;
import io.discovery.telemetry.metrics.MetricsCollector;
import io.discovery.tls.Tls;
import io.discovery.tls.TlsSettings;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Binds the ports for HTTP, DNS and other servers. If a port is taken, the error names the process
 * that uses it.
 */
final class ClientListeners {
  private static final System.Logger LOG = System.getLogger("io.discovery.agent");

  /** Includes the loading of classes, which takes many seconds on an overloaded host. */
  private static final long BIND_TIMEOUT_S = 60;

  static final String UNIX = "unix://";
  static final Diagnosis NO_SERVER_PORT =
      new Diagnosis(
          "ports.server is -1, but a server of a cluster needs this port",
          "remove ports.server from the configuration");

  /** A socket on this address serves both families, so none can be bound to {@link #ANY_IPV4}. */
  private static final String ANY_IPV6 = "::";

  private static final String ANY_IPV4 = "0.0.0.0";

  private static final int RESOLVER_PORT = 53;

  /**
   * The timeout of a resolver. During a longer start, a refusal sends it to its next name server
   * sooner.
   */
  private static final Duration MAX_QUERY_WAIT = Duration.ofSeconds(5);

  private ClientListeners() {}

  static void http(HttpApi api, AgentConfig config, @Nullable Tls tls) throws IOException {
    http(
        "http",
        config.get(ListenerKeys.ADDRESSES),
        config.get(ListenerKeys.PORT),
        at -> api.start(at, null));
    http(
        "https",
        config.get(ListenerKeys.HTTPS_ADDRESSES),
        config.get(ListenerKeys.HTTPS_PORT),
        at -> api.start(at, tls));
    http(
        "ui",
        config.get(ListenerKeys.UI_ADDRESSES),
        config.get(ListenerKeys.UI_PORT),
        api::startReadOnly);
    for (var key :
        List.of(ListenerKeys.ADDRESSES, ListenerKeys.HTTPS_ADDRESSES, ListenerKeys.UI_ADDRESSES)) {
      for (String address : config.get(key)) {
        if (address.startsWith(UNIX)) {
          permit(Path.of(address.substring(UNIX.length())), config.get(ListenerKeys.UNIX_SOCKETS));
        }
      }
    }
  }

  /** An owner that cannot be set does not stop the agent, because earlier versions ignored it. */
  private static void permit(Path socket, SocketPermissions wanted) throws IOException {
    try {
      if (!wanted.group().isEmpty()) {
        Files.setAttribute(
            socket, "posix:group", names(socket).lookupPrincipalByGroupName(wanted.group()));
      }
      if (!wanted.user().isEmpty()) {
        Files.setOwner(socket, names(socket).lookupPrincipalByName(wanted.user()));
      }
    } catch (IOException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          ("cannot set the user and group of the socket %s (%s); in unix_sockets, \"group\" must be"
                  + " a group that the agent's user belongs to, and \"user\" must be unset or the"
                  + " agent's user")
              .formatted(socket, FileFailure.why(e)));
    }
    Files.setAttribute(socket, "unix:mode", wanted.mode());
  }

  private static UserPrincipalLookupService names(Path file) {
    return file.getFileSystem().getUserPrincipalLookupService();
  }

  private static void http(
      String scheme,
      List<String> on,
      int port,
      Function<List<SocketAddress>, Future<List<SocketAddress>>> start)
      throws IOException {
    if (on.isEmpty()) {
      return;
    }
    List<SocketAddress> addresses = new ArrayList<>();
    for (String address : on) {
      if (address.startsWith(ANY_IPV4 + ":")
          && on.contains(new HostPort(ANY_IPV6, port).toString())) {
        continue;
      }
      addresses.add(
          address.startsWith(UNIX)
              ? SocketAddress.domainSocketAddress(address.substring(UNIX.length()))
              : inet(address));
    }
    Future<List<SocketAddress>> bound = start.apply(addresses);
    try {
      bound.await(BIND_TIMEOUT_S, TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      throw new IOException(scheme + " could not listen within " + BIND_TIMEOUT_S + " s", e);
    } catch (Exception e) {
      throw withPortHolder(e, port);
    }
    LOG.log(System.Logger.Level.INFO, scheme + " listening on=" + on);
  }

  static AgentParts.Settings apiSettings(AgentConfig config) {
    AgentParts.Page page =
        new AgentParts.Page(
            config.get(ListenerKeys.UI),
            config.get(ListenerKeys.UI_SHOWS_VALUES),
            config.get(DnsKeys.ONLY_PASSING));
    return new AgentParts.Settings(
        config.get(ServerKeys.SESSION_TTL_MIN),
        config.get(NodeKeys.SCRIPT_CHECKS_OVER_HTTP),
        config.puppetStateDirectory(),
        hostNames(config),
        config.get(ListenerKeys.HTTP_CONFIG),
        config.get(ServerKeys.SERVICE),
        config.get(NetworkKeys.TRANSLATE_WAN),
        page);
  }

  /** The names under which clients may reach HTTP without {@code access.allowed_hosts}. */
  static Set<String> hostNames(AgentConfig config) {
    Set<String> names = new HashSet<>(config.access().serverCertnames());
    List<String> own =
        new ArrayList<>(
            List.of(
                config.nodeName(),
                "*.localhost",
                "localhost.localdomain",
                "*." + config.get(DnsKeys.DOMAIN),
                "*." + config.get(DnsKeys.ALT_DOMAIN)));
    for (String each : config.get(MemberKeys.SERVERS)) {
      String host = HostPort.of(each).host();
      own.add(host);
      // This host's full name, if it is in the domain of the servers.
      own.add(config.nodeName() + "." + host.substring(host.indexOf('.') + 1));
    }
    for (String each : own) {
      names.add(each.toLowerCase(Locale.ROOT));
    }
    // Without a second domain this entry would match names that end in two dots.
    names.remove("*.");
    return names;
  }

  private static SocketAddress inet(String address) {
    HostPort at = HostPort.of(address);
    return SocketAddress.inetSocketAddress(at.port(), at.host());
  }

  /**
   * Lets DNS queries wait for the end of the start. An agent that may be its host's resolver must
   * refuse them instead, or a lookup during the start would wait for the agent itself.
   */
  static void bindDnsEarly(UdpSockets sockets, AgentConfig config) {
    int port = config.get(DnsKeys.PORT);
    if (port > 0 && port != RESOLVER_PORT && config.get(DnsKeys.RECURSORS).isEmpty()) {
      dnsAddresses(config).forEach(each -> sockets.bindEarly(new InetSocketAddress(each, port)));
      Scheduler.SYSTEM.after(MAX_QUERY_WAIT, sockets::close);
    }
  }

  private static List<InetAddress> dnsAddresses(AgentConfig config) {
    List<String> all = new ArrayList<>(config.get(DnsKeys.ADDRESSES));
    if (all.contains(ANY_IPV6)) {
      all.remove(ANY_IPV4);
    }
    return all.stream().map(InetAddress::ofLiteral).toList();
  }

  /** Listens for DNS; returns null if DNS is turned off. */
  static @Nullable DnsServer dns(
      Vertx vertx,
      UdpSockets sockets,
      DnsHost host,
      AgentConfig config,
      Gossip members,
      MetricsCollector metrics,
      LookupSink lookups)
      throws IOException {
    if (config.get(DnsKeys.PORT) < 0) {
      return null;
    }
    AgentBackend backend = host.backend();
    DnsSettings settings = dnsSettings(config);
    StoredAnswers stored = host.stored();
    metrics.add(stored);
    AgentDnsCatalog answers =
        new AgentDnsCatalog(
            backend.sources(),
            backend.datacenters(),
            backend.access().identities(),
            new NodeDistances(config.nodeName(), members::coordinates),
            stored);
    answers.reportTo(backend.access(), config.get(ServerKeys.SERVICE));
    answers.noteLookupsIn(lookups);
    DnsServer server =
        new DnsServer(
            vertx,
            dnsAddresses(config),
            config.get(DnsKeys.PORT),
            answers,
            settings,
            config.get(DnsKeys.RECURSORS));
    if (!config.get(DnsKeys.RECURSORS).isEmpty()) {
      server.recurseFor(recursionClients(config, members));
    }
    TransferSettings transfers = config.get(DnsKeys.TRANSFERS).orElse(null);
    if (transfers != null && config.server()) {
      CatalogAccess whole = backend.catalog();
      String self = SelfInfo.serverAddress(config);
      server.serve(
          new ZoneTransfers(
              settings,
              transfers,
              answers.withoutDisk(),
              () -> whole.published().snapshot(),
              () -> whole.published().leader().equals(self)));
    }
    return started(server, sockets, config);
  }

  private static RecursionClients recursionClients(AgentConfig config, Gossip members) {
    List<AddressRange> networks = new ArrayList<>(config.access().trustedAddresses());
    // 0.0.0.0/0 only spells out that key's default, and must not open the resolver.
    config.get(MemberKeys.ALLOWED_NETWORKS).ranges().stream()
        .filter(each -> each.bits() > 0)
        .forEach(networks::add);
    return new RecursionClients(
        Scheduler.SYSTEM, InterfaceAddress::ofHost, members::members, networks);
  }

  private static DnsServer started(DnsServer server, UdpSockets sockets, AgentConfig config)
      throws IOException {
    try {
      server.start(sockets);
    } catch (BindException e) {
      throw withPortHolder(
          new IOException(e.getMessage() + "; choose another port with -dns-port or ports.dns", e),
          config.get(DnsKeys.PORT));
    }
    LOG.log(
        System.Logger.Level.INFO,
        "dns listening on=" + config.get(DnsKeys.ADDRESSES) + " port=" + config.get(DnsKeys.PORT));
    return server;
  }

  /** Listens for other servers. A single server starts even if that fails, and logs a warning. */
  static void servers(ServerCluster cluster, RpcServices services, AgentConfig config)
      throws IOException {
    int port = config.get(NetworkKeys.SERVER_PORT);
    if (port < 0 && config.get(ServerKeys.EXPECT) != 1) {
      throw new IOException(NO_SERVER_PORT.toString());
    }
    try {
      Object _ = cluster.listen(port, services).await(BIND_TIMEOUT_S, TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      throw new IOException(
          "the agent could not open the server port within " + BIND_TIMEOUT_S + " s", e);
    } catch (Exception e) {
      IOException why =
          withPortHolder(
              new IOException(
                  (port < 0
                          ? "the server port is turned off"
                          : "the server port cannot be opened: " + e.getMessage())
                      + "; choose a free port with -server-port or ports.server",
                  e),
              port);
      if (config.get(ServerKeys.EXPECT) != 1) {
        throw why;
      }
      LOG.log(
          System.Logger.Level.WARNING,
          "other servers cannot join this one: " + why.getMessage() + ", and restart the agent");
      return;
    }
    LOG.log(
        System.Logger.Level.INFO,
        "servers listening on="
            + SelfInfo.serverAddress(config)
            + "; "
            + describeClientAuth(config.get(TlsKeys.SERVERS).orElse(null)));
  }

  private static String describeClientAuth(@Nullable TlsSettings tls) {
    if (tls == null) {
      return "certificates are not configured, so cluster members and the hosts in retry_join may"
          + " connect";
    }
    if (tls.negotiate()) {
      return "machines are identified by their certificates";
    }
    String certificate =
        tls.names().isEmpty() ? "a certificate from the trusted CA" : "a server certificate";
    return tls.required()
        ? "hosts with " + certificate + " may connect"
        : "verify_incoming is off, so cluster members and the hosts in retry_join may connect"
            + " unencrypted";
  }

  private static ServiceTtls ttls(Map<String, Duration> given) {
    Map<String, Integer> byName = new TreeMap<>();
    given.forEach((name, ttl) -> byName.put(name, seconds(ttl)));
    Integer standard = byName.remove("*");
    return new ServiceTtls(byName, standard == null ? DnsSettings.SERVICE_TTL_SECONDS : standard);
  }

  private static int seconds(Duration ttl) {
    return Math.toIntExact(ttl.toSeconds());
  }

  /** Adds the process that uses the port if the port is taken. */
  static IOException withPortHolder(Exception failure, int port) {
    String message = String.valueOf(failure.getMessage());
    for (Throwable at = failure; at != null; at = at.getCause()) {
      // A privileged port and an address of another host cause this exception, too.
      if (at instanceof BindException && String.valueOf(at.getMessage()).contains("in use")) {
        return new IOException(
            "port " + port + " is used by " + PortHolder.of(port) + ", so " + message, at);
      }
    }
    return new IOException(message, failure);
  }

  private static DnsSettings dnsSettings(AgentConfig config) {
    return new DnsSettings(
        config.datacenter(),
        config.get(DnsKeys.DOMAIN),
        config.get(DnsKeys.ALT_DOMAIN),
        config.get(ServerKeys.SERVICE),
        config.get(DnsKeys.ONLY_PASSING),
        ttls(config.get(DnsKeys.SERVICE_TTLS)),
        seconds(config.get(DnsKeys.NODE_TTL)),
        seconds(config.get(DnsKeys.NEGATIVE_TTL)),
        config.get(NetworkKeys.TRANSLATE_WAN));
  }
}
