package io.discovery.localstate.definition;

import io.discovery.catalog.registry.Check;
import io.discovery.document.Problem;
import io.discovery.document.secret.CommandLine;
import io.discovery.document.secret.Headers;
import io.discovery.document.secret.Secret;
import io.discovery.document.url.HttpUrl;
import java.time.Duration;
import java.util.List;

/**
 * How a check determines its status. There is one record for each kind; the runners are in the
 * module {@code checks}.
 */
public sealed interface CheckKind {
  /** The name of the kind in the catalog. */
  default String type() {
    return switch (this) {
      case Alias _ -> "alias";
      case Docker _ -> "docker";
      case Grpc _ -> "grpc";
      case H2Ping _ -> "h2ping";
      case Http _ -> "http";
      case OsService _ -> "os_service";
      case Puppet _ -> Check.PUPPET;
      case Refused _ -> "refused";
      case Resolver _ -> Resolver.TYPE;
      case Script _ -> "script";
      case Tcp _ -> "tcp";
      case Ttl _ -> "ttl";
      case Udp _ -> "udp";
    };
  }

  /**
   * Whether the check runs at intervals, instead of being reported or derived from other checks.
   */
  default boolean runs() {
    return !(this instanceof Alias || this instanceof Ttl || this instanceof Refused);
  }

  /**
   * Mirrors the health of a service or, without a service, of a node. Nothing runs.
   *
   * @param node empty for this machine
   * @param service its id; empty for the node's own checks
   */
  record Alias(String node, String service) implements CheckKind {}

  /**
   * Runs a program; its exit code determines the status as for Nagios plugins: 0 is passing, 1 is
   * warning, anything else is critical.
   */
  record Script(CommandLine command) implements CheckKind {}

  /**
   * Runs a program in a container and evaluates it like a script.
   *
   * @param container its id or its name
   */
  record Docker(String container, CommandLine command) implements CheckKind {}

  /**
   * Sends a request of the gRPC health checking protocol; passes if the response is SERVING.
   *
   * @param service a service of the server; empty for the whole server
   */
  record Grpc(String host, int port, String service, boolean useTls, Tls tls)
      implements CheckKind {}

  /** Sends an HTTP/2 PING frame; passes if the server acknowledges it. */
  record H2Ping(String host, int port, boolean useTls, Tls tls) implements CheckKind {}

  /**
   * Sends a request: 2xx passes, 429 warns, anything else is critical.
   *
   * @param followRedirects whether the check follows redirects instead of evaluating them
   * @param expectStatus the only statuses that pass; empty for the default rule
   * @param expectBody text that the response body must contain; empty for any body
   */
  record Http(
      HttpUrl url,
      String method,
      Headers header,
      Secret body,
      boolean followRedirects,
      List<Integer> expectStatus,
      String expectBody,
      Tls tls)
      implements CheckKind {
    public Http {
      expectStatus = List.copyOf(expectStatus);
    }
  }

  /** Queries a systemd unit; passes while the unit is active. */
  record OsService(String unit) implements CheckKind {}

  /**
   * Evaluates the last run of the Puppet agent on this host: critical if part of the run failed or
   * if the run is older than {@code maxAge}, warning while the Puppet agent is disabled.
   *
   * @param stateDirectory absolute path of the directory with Puppet's state files; empty for the
   *     directory in the agent's configuration
   */
  record Puppet(Duration maxAge, String stateDirectory) implements CheckKind {
    /** Twice the default interval of Puppet runs, which is half an hour. */
    public static final Duration DEFAULT_MAX_AGE = Duration.ofHours(1);
  }

  /**
   * Looks up the agent's own name with the machine's resolver; critical if that fails. Each
   * component may be empty.
   *
   * @param domain that the resolver must forward; empty for the agent's
   * @param file that configures the forwarding
   * @param sha256 of that file when it is correct
   * @param unit of the resolver
   */
  record Resolver(String domain, String file, String sha256, String unit) implements CheckKind {
    /** The name of this kind in the catalog. */
    public static final String TYPE = "resolver";
  }

  /**
   * Opens a connection; passes if it is accepted and, where requested, the TLS handshake succeeds.
   */
  record Tcp(String host, int port, boolean useTls, Tls tls) implements CheckKind {
    /** Without TLS. */
    public Tcp(String host, int port) {
      this(host, port, false, Tls.DEFAULT);
    }
  }

  /** Receives its status from a client; critical if no report arrives for this time. */
  record Ttl(Duration ttl) implements CheckKind {}

  /** Is critical, because its definition is refused. Nothing runs. */
  record Refused(Problem problem) implements CheckKind {}

  /**
   * Sends a datagram; critical if the port refuses it.
   *
   * @param send the payload, to which the server must respond; empty for a line feed, which needs
   *     no response
   */
  record Udp(String host, int port, Secret send) implements CheckKind {}

  /**
   * What a check that uses TLS requires of the server.
   *
   * @param skipVerify whether any certificate is accepted
   * @param serverName the name that is sent (SNI) and that the certificate must contain; empty for
   *     the host that the check connects to
   * @param warnBefore how long before the certificate expires the check starts to warn; zero for
   *     never
   */
  record Tls(boolean skipVerify, String serverName, Duration warnBefore) {
    public static final Tls DEFAULT = new Tls(false, "", Duration.ZERO);
  }
}
