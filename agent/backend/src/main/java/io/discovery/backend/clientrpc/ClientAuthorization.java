package io.discovery.backend.clientrpc;

import io.discovery.acl.AuditedChange;
import io.discovery.acl.Caller;
import io.discovery.acl.CommandRequirements;
import io.discovery.acl.Credential;
import io.discovery.acl.Emptied;
import io.discovery.acl.Grant;
import io.discovery.acl.Grants;
import io.discovery.acl.Identity;
import io.discovery.acl.Permissions;
import io.discovery.acl.Permissions.BuiltIn;
import io.discovery.acl.Requirement;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.access.AccessControl;
import io.discovery.backend.access.ServerIdentities;
import io.discovery.backend.forwarding.AccessCodec;
import io.discovery.backend.forwarding.AgentAccess;
import io.discovery.catalog.Command;
import io.discovery.catalog.Origin;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.catalog.values.Versioned;
import io.discovery.document.shell.ShellWords;
import io.discovery.rpc.Call;
import io.discovery.rpc.PeerIdentity;
import io.discovery.rpc.Wire;
import io.discovery.rpc.wire.AuthorizeRequest;
import io.discovery.runtime.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Decides on a server what a client agent may do. Any thread; returns at once. */
public final class ClientAuthorization {
  /** Tokens of one call: three of the agent, and that of a request. */
  private static final int MAX_TOKENS = 4;

  private static final String REMEDY =
      "give the agent a certificate (or the gossip key in \"encrypt\", if the servers use no"
          + " certificates), or add the address to access.trusted_addresses on the servers";

  private final AccessControl access;
  private final ServerIdentities identities;
  private final CatalogAccess catalog;
  private final Topic serverService;

  /** Creates it for the catalog of this server. */
  public ClientAuthorization(
      AccessControl access,
      ServerIdentities identities,
      CatalogAccess catalog,
      String serverService) {
    this.access = access;
    this.identities = identities;
    this.catalog = catalog;
    this.serverService = new Topic.OfService(serverService);
  }

  public AccessControl access() {
    return access;
  }

  public ServerIdentities identities() {
    return identities;
  }

  Credential.Agent credential(PeerIdentity peer, String tokens) {
    List<String> valid =
        tokens.isEmpty() || !access.settings().acls()
            ? List.of()
            : tokens
                .lines()
                .limit(MAX_TOKENS)
                .filter(each -> !each.isEmpty() && token(peer, each).isKnown())
                .toList();
    return new Credential.Agent(peer.caller(), peer.node(), peer.server().toString(), valid);
  }

  /** Notes the regular call of a client agent. */
  public void called(PeerIdentity peer) {
    access.reservations().called(peer.caller());
    identities.claim(credential(peer, ""));
  }

  private Identity token(PeerIdentity peer, String secret) {
    Identity token = identities.resolve(new Credential.Token(secret));
    return !access.settings().acls() || access.allowsLogin(peer.caller(), secret, token)
        ? token
        : Identity.UNKNOWN;
  }

  private Identity identity(PeerIdentity peer, String tokens) {
    return identities.resolve(credential(peer, tokens));
  }

  /**
   * Whether certificate, address, local user or an agent token proves that the peer is an agent of
   * this cluster.
   */
  public boolean admits(PeerIdentity peer, Call call) {
    return identity(peer, call.token()).isKnown();
  }

  /** Returns why the peer may not use the server port, or null. */
  public @Nullable String denial(PeerIdentity peer, String tokens) {
    String remedy =
        peer.caller() instanceof Caller.LocalUser
            ? "run the agent as the same user as the other agent on its machine; for an agent on a"
                + " machine of its own, "
                + REMEDY
            : REMEDY;
    return identity(peer, tokens).isKnown()
            || access.tolerates(peer.caller().toString(), "rpc", remedy)
        ? null
        : AccessControl.DENIED
            + ": "
            + peer.caller()
            + " has not proven that it is an agent of this cluster; "
            + remedy;
  }

  /** Whether the node name of a client agent is not that of another certificate. */
  public boolean hasItsName(PeerIdentity peer) {
    return !(peer.caller() instanceof Caller.Certificate) || mayAnswerFor(peer, peer.node());
  }

  /** The refusal of an agent that does not have its name. */
  public String nameTaken(PeerIdentity peer) {
    String owner = catalog.published().snapshot().owners().certnameOf(peer.node());
    return ("%s: the node name \"%s\" belongs to %s, not to the %s; set another node_name, or if"
            + " the other machine is gone, run this on a server: %s")
        .formatted(
            AccessControl.DENIED,
            peer.node(),
            owner == null ? "another machine" : "the certificate " + owner,
            peer.caller(),
            ShellWords.of("discovery", "force-leave", "-prune", peer.node()));
  }

  /** Whether the peer may answer as the agent of that node. */
  public boolean mayAnswerFor(PeerIdentity peer, String node) {
    return !access.isEnforcing()
        || identity(peer, "").withoutAcls().allows(Requirement.write(Resource.AGENT, node));
  }

  /** What the agent may read of a topic. The instances of a query depend on the query's token. */
  Permissions permissions(PeerIdentity peer, Call call, Topic topic) {
    if (!(topic instanceof Topic.OfQuery(String name))) {
      Permissions granted = permissions(peer, call);
      // An agent compares its whole node with its local state, whatever services it may read.
      return topic instanceof Topic.OfNode node
              && granted.allows(Requirement.write(Resource.NODE, node.name()))
          ? BuiltIn.ALL
          : granted;
    }
    return ofQuery(name);
  }

  private Permissions ofQuery(String name) {
    Versioned<PreparedQuery> query = catalog.published().snapshot().queries().ofLabels(name);
    return query == null ? BuiltIn.NONE : identities.ofQuery(query.value());
  }

  /**
   * Records a poll of which ACLs leave no instance, because the agent cannot tell that from a
   * service without instances. Agents follow their node and the servers' service without a lookup.
   */
  public void recordPoll(PeerIdentity peer, String tokens, Topic topic) {
    if (topic instanceof Topic.OfNode || topic.equals(serverService)) {
      return;
    }
    Credential agent = credential(peer, tokens);
    Emptied found =
        Emptied.of(
            catalog.published().snapshot(),
            topic,
            topic instanceof Topic.OfQuery query
                ? ofQuery(query.name())
                : identities.resolve(agent).withAcls());
    String client =
        topic instanceof Topic.OfQuery ? AccessControl.QUERY : "DNS of " + peer.principal();
    access.recorder(client, null, found).run();
  }

  /** What the agent may read of the catalog at this moment. */
  public Permissions permissions(PeerIdentity peer, Call call) {
    return peer.client()
        ? Grants.ofAgent(access.settings(), identity(peer, call.token())).effective()
        : BuiltIn.ALL;
  }

  /**
   * Submits the command of an agent, and records it in the audit log.
   *
   * @throws CommandFailure if the agent may not submit it
   */
  public CompletionStage<CatalogAccess.Applied> submit(
      PeerIdentity peer, Call call, Command command) {
    if (CommandRequirements.isReservedForServers(command)) {
      throw CommandFailure.refused(
          RefusalCode.PERMISSION_DENIED,
          AccessControl.DENIED + ": only servers may make this kind of change");
    }
    Grant grant = Grants.ofAgent(access.settings(), identity(peer, call.token()));
    Snapshot state = catalog.published().snapshot();
    for (Requirement each : CommandRequirements.ofAgent(command, state)) {
      String denial = access.denial(peer.caller(), null, grant, each);
      if (denial != null) {
        Command failures = FailureReports.in(command, peer, state);
        if (failures != null) {
          // The agent still learns of the denial, and repeats what the catalog then lacks.
          var _ = audited(peer, grant, failures, state);
        }
        throw CommandFailure.refused(
            RefusalCode.PERMISSION_DENIED, hasItsName(peer) ? denial : nameTaken(peer));
      }
    }
    String reserved = access.reservations().denial(peer.caller(), command, state);
    Command allowed = reserved == null ? command : withoutNode(command);
    if (reserved != null && access.reservations().denial(peer.caller(), allowed, state) != null) {
      // After a failure, the agent would repeat this command, and hold back all its others.
      return CompletableFuture.completedStage(
          new CatalogAccess.Applied(
              state.index(), new Command.Result.Refused(RefusalCode.NAME_RESERVED, reserved)));
    }
    return audited(peer, grant, allowed, state);
  }

  private CompletionStage<CatalogAccess.Applied> audited(
      PeerIdentity peer, Grant grant, Command allowed, Snapshot state) {
    return access
        .audit()
        .add(
            peer.caller(),
            "",
            grant.accessor(),
            AuditedChange.of(allowed, state),
            catalog.submit(allowed, "", new Origin("agent " + peer.principal(), "")));
  }

  /**
   * An agent sends its node with every registration. If only a new address of that node is refused,
   * the results of its checks must still arrive.
   */
  private static Command withoutNode(Command command) {
    return command instanceof Command.Register c
            && !(c.services().isEmpty() && c.checks().isEmpty())
        ? new Command.Register(c.node(), true, c.services(), c.checks())
        : command;
  }

  /** Answers AUTHORIZE. The caller cancels the result if it no longer waits for it. */
  CompletableFuture<byte[]> answer(Scheduler scheduler, PeerIdentity peer, Call call) {
    AuthorizeRequest m = Wire.parse("request", AuthorizeRequest::parseFrom, call.body());
    return switch (m.getSubjectCase()) {
      case TOKEN -> resolve(peer, new Credential.Token(m.getToken()));
      case CERTIFICATE ->
          resolve(peer, new Credential.Certificate(AccessCodec.certificate(m.getCertificate())));
      case DNS_TOKEN -> follow(scheduler, peer, call, m);
      case SUBJECT_NOT_SET ->
          throw new IllegalArgumentException("the request contains no credential");
    };
  }

  private CompletableFuture<byte[]> resolve(PeerIdentity peer, Credential credential) {
    return identities
        .fetch(credential)
        .thenApply(identity -> {
          if (credential instanceof Credential.Token token
              && !access.allowsLogin(peer.caller(), token.secret(), identity)) {
            throw new CommandFailure(CommandFailure.Kind.BUSY, AccessControl.TOO_MANY_LOGINS);
          }
          return AccessCodec.encode(identity);
        })
        .toCompletableFuture();
  }

  private CompletableFuture<byte[]> follow(
      Scheduler scheduler, PeerIdentity peer, Call call, AuthorizeRequest m) {
    Topic acls = new Topic.Acls();
    CompletableFuture<Boolean> changed = new CompletableFuture<>();
    long seen = m.getSeen() == catalog.published().snapshot().indexOf(acls) ? m.getSeen() : 0;
    CatalogAccess.Watch watch = catalog.watch(acls, seen, () -> changed.complete(true));
    // Not on the thread of the log: a change wakes the calls of all agents.
    CompletableFuture<byte[]> answer =
        scheduler
            .completeOnTimeout(changed, false, Duration.ofMillis(call.timeoutMillis() / 2))
            .thenApplyAsync(
                _ ->
                    AccessCodec.encode(
                        new AgentAccess(
                            catalog.published().snapshot().indexOf(acls),
                            access.settings(),
                            identity(peer, call.token()),
                            token(peer, m.getDnsToken()),
                            catalog.published().snapshot().owners().servers())),
                scheduler.shared());
    var _ =
        answer.whenComplete((_, _) -> {
          watch.cancel();
          changed.cancel(false);
        });
    return answer;
  }
}
