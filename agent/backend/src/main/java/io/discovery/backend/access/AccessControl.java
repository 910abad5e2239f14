package io.discovery.backend.access;

import io.discovery.acl.AccessSettings;
import io.discovery.acl.AuditedChange;
import io.discovery.acl.Caller;
import io.discovery.acl.Emptied;
import io.discovery.acl.Grant;
import io.discovery.acl.Grants;
import io.discovery.acl.Identity;
import io.discovery.acl.LoginLimit;
import io.discovery.acl.Permissions;
import io.discovery.acl.PolicyAdvice;
import io.discovery.acl.Requirement;
import io.discovery.acl.Visibility;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.acl.AclToken;
import io.discovery.os.AddressRange;
import io.discovery.os.Enforcement;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/** The access control of one agent, shared by its listeners. Any thread; returns at once. */
public final class AccessControl implements Enforcement, MetricValues.Source {
  /** Consul's words, by which clients recognize a denial. */
  public static final String DENIED = "Permission denied";

  /** The answer to a client that guesses tokens. */
  public static final String TOO_MANY_LOGINS =
      "too many unknown tokens were sent from this address; retry in a minute";

  /** Longest name of an object in a denial, characters. */
  private static final int MAX_SHOWN = 300;

  /** The client of all lookups with the DNS token, also of those from other datacenters. */
  public static final String DNS = "DNS";

  /** The client of all lookups with the token of a prepared query. */
  public static final String QUERY = "a prepared query";

  /** The logger whose lines show that an entry exists, although its reader may not read it. */
  public static final System.Logger HIDDEN_LOG = System.getLogger("io.discovery.hidden");

  private final AccessConfig config;
  private final IdentitySource identities;
  private final AgentTokens tokens;
  private final AuditLog audit;
  private final Violations violations = new Violations(System.getLogger("io.discovery.access"));

  /** These show that something hidden exists, so they are neither a metric nor a risk. */
  private final Violations emptied = new Violations(HIDDEN_LOG);

  private final LoginLimit logins = new LoginLimit();
  private final ReservationControl reservations = new ReservationControl(this, System::nanoTime);

  private volatile String certname = "CERTNAME";

  /** Combines the parts. */
  public AccessControl(
      AccessConfig config, IdentitySource identities, AgentTokens tokens, AuditLog audit) {
    this.config = config;
    this.identities = identities;
    this.tokens = tokens;
    this.audit = audit;
  }

  /** Sets the certname of this machine, for the remedies of denials. */
  public void setCertname(String own) {
    certname = own;
  }

  public AccessConfig config() {
    return config;
  }

  public IdentitySource identities() {
    return identities;
  }

  public AgentTokens tokens() {
    return tokens;
  }

  public AuditLog audit() {
    return audit;
  }

  public ReservationControl reservations() {
    return reservations;
  }

  /** The settings in effect. */
  public AccessSettings settings() {
    return identities.settings();
  }

  @Override
  public boolean isEnforcing() {
    return settings().enforcing();
  }

  @Override
  public boolean isTrusted(InetAddress address) {
    for (AddressRange each : config.trustedAddresses()) {
      if (each.contains(address)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether policies and tokens no longer hold, because no leader has confirmed them for too long.
   */
  public boolean isOutdated() {
    return identities.ageMillis() > config.maxStale().toMillis();
  }

  /** Records the use of a token; see {@link LoginLimit}. */
  public boolean allowsLogin(Caller caller, String secret, Identity token) {
    String client =
        switch (caller) {
          case Caller.Host host -> host.address();
          case Caller.Remote remote -> remote.toString();
          case Caller.Certificate certificate -> certificate.certname();
          case Caller.LocalUser _, Caller.Agent _ -> "";
        };
    synchronized (logins) {
      return logins.allows(client, secret, token, System.currentTimeMillis());
    }
  }

  @Override
  public boolean tolerates(String client, String permission, String remedy) {
    boolean tolerated = !isEnforcing();
    record(
        client,
        "",
        permission,
        tolerated,
        client + " lacks the permission " + permission + "; " + remedy);
    return tolerated;
  }

  /**
   * Checks a requirement, and records it if it is not met.
   *
   * @param via the client agent that forwarded the request, or null
   * @return the message for the client, or null if it may proceed
   */
  public @Nullable String denial(
      Caller caller, @Nullable Caller via, Grant grant, Requirement requirement) {
    if (grant.permitted().allows(requirement)) {
      return null;
    }
    boolean tolerated = grant.effective().allows(requirement);
    String client = via == null ? caller.toString() : caller + " via " + via;
    String token =
        grant.accessor().equals(AclToken.ANONYMOUS_ID)
            ? " without a token"
            : grant.accessor().isEmpty() ? "" : " with the token " + grant.accessor();
    String details =
        shortened(client)
            + token
            + " lacks "
            + shortened(requirement.toString())
            + "; "
            + remedy(caller, via, requirement);
    record(shortened(client), grant.accessor(), requirement.kind(), tolerated, details);
    return tolerated ? null : DENIED + ": " + details;
  }

  /**
   * Logs and counts a read that is not refused, but answered with nothing.
   *
   * @param lacking see {@link Visibility#lacking}
   */
  public void recordEmptyAnswer(String client, Requirement lacking) {
    counter(violations, client, lacking, "lookup").run();
  }

  private static Runnable counter(
      Violations in, String client, Requirement lacking, String lookup) {
    String shown = shortened(client);
    var key = new Violations.Key(shown, lacking.kind() + " (filtered)", /* tolerated= */ false);
    String details =
        shown
            + " lacks "
            + shortened(lacking.toString())
            + ", so its "
            + shortened(lookup)
            + " finds nothing; unless that is intended, grant the permission to its token";
    return () -> {
      var _ = in.add(key, details, System.currentTimeMillis());
    };
  }

  /**
   * Returns what records a lookup if permissions leave it empty. A cache runs it for each hit, so
   * it allocates only when it logs.
   *
   * @param lacking see {@link Visibility#lacking}
   */
  public Runnable recorder(String client, @Nullable Requirement lacking, @Nullable Emptied found) {
    Runnable counted = lacking == null ? () -> {} : counter(violations, client, lacking, "lookup");
    if (found == null || found.intended()) {
      return counted;
    }
    Runnable logged =
        counter(emptied, client, found.lacking(), "lookup of \"" + found.name() + '"');
    return () -> {
      counted.run();
      logged.run();
    };
  }

  /** Records a lookup with the DNS token if that token sees nothing of the topic in that state. */
  public void recordDnsRead(Topic topic, Permissions token, Snapshot state) {
    // With this token, the instances of a query are read as those of its service.
    Emptied found = topic instanceof Topic.OfQuery ? null : Emptied.of(state, topic, token);
    recorder(DNS, Visibility.lacking(topic, token), found).run();
  }

  /**
   * Whether DNS is in use, but its token is unknown or has no rules that let it find an instance.
   */
  public boolean dnsLacksAccess() {
    Identity token = settings().acls() ? identities.dns() : null;
    return token != null
        && Visibility.lacksRulesForInstances(token.withAcls())
        && violations.has(DNS, System.currentTimeMillis());
  }

  private static String shortened(String text) {
    return text.length() <= MAX_SHOWN ? text : text.substring(0, MAX_SHOWN) + "…";
  }

  private String remedy(Caller caller, @Nullable Caller via, Requirement requirement) {
    AccessSettings settings = settings();
    Identity client = Grants.identity(caller, settings);
    if (settings.acls()) {
      return "use a token whose policies grant that permission";
    }
    if (caller instanceof Caller.Remote remote) {
      return "run the command as root on a server of "
          + remote.datacenter()
          + "; even root can write only if the target datacenter sets read_only to false for"
          + " yours in \"datacenters\"";
    }
    if (client != null && !client.withoutAcls().allows(requirement)) {
      return caller instanceof Caller.LocalUser
          ? "run the command as root, or add the user to access.trusted_users"
          : "use the agent on the client's own machine, use HTTPS with a certificate, or add the"
              + " client's address to access.trusted_addresses";
    }
    if (via instanceof Caller.Host) {
      return "give the agent on that machine a certificate, or add the machine's address to"
          + " access.trusted_addresses";
    }
    Caller machine = caller instanceof Caller.Certificate || via == null ? caller : via;
    return "by default a machine may read nodes and services, and change only its own node; run the"
        + " command on a server, or add this to discovery::policies in the servers' Hiera data: "
        + shortened(
            PolicyAdvice.of(
                machine instanceof Caller.Certificate holder ? holder.certname() : certname,
                requirement));
  }

  private void record(
      String client, String accessor, String permission, boolean tolerated, String details) {
    long now = System.currentTimeMillis();
    // Repetitions are left out, so that a denied client cannot rotate the audit log away.
    if (violations.add(client, permission, tolerated, details, now)) {
      audit.add(
          new AuditEvent(
              now,
              client,
              "",
              accessor,
              new AuditedChange(permission, "", 0),
              tolerated ? "tolerated" : "denied",
              0));
    }
  }

  /**
   * Names the clients that this agent would have refused if it were enforcing; empty if there are
   * none.
   */
  public String toleratedClients() {
    return isEnforcing() ? "" : violations.tolerated(System.currentTimeMillis());
  }

  @Override
  public void collect(MetricValues values) {
    values.add(Metric.ACCESS_ENFORCING, isEnforcing());
    violations.collect(values);
    audit.collect(values);
  }
}
