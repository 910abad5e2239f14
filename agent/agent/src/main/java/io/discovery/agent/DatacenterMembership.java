package io.discovery.agent;

import io.discovery.agent.members.AgentStatuses;
import io.discovery.agent.members.DuplicateIdLog;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.config.AgentConfig;
import io.discovery.config.keys.MemberKeys;
import io.discovery.config.keys.NetworkKeys;
import io.discovery.config.keys.ServerKeys;
import io.discovery.config.keys.TlsKeys;
import io.discovery.gossip.Member;
import io.discovery.gossip.message.Endpoint;
import io.discovery.localstate.LocalView;
import io.discovery.runtime.Scheduler;
import io.discovery.serf.Gossip;
import io.discovery.serf.GossipAccess;
import io.discovery.serf.GossipSettings;
import io.discovery.serf.Tags;
import io.discovery.serf.UserEvent;
import io.discovery.server.ServerMember;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Configures and starts the gossip of this agent with its datacenter. */
final class DatacenterMembership {
  private static final System.Logger LOG = System.getLogger("io.discovery.agent");

  private DatacenterMembership() {}

  /** Gets the members of the datacenter, on the thread of the gossip. */
  interface MemberListener {
    /** Gets all members, including this agent, after each change; must not block. */
    void changed(List<Member> members);
  }

  /**
   * Creates the gossip, which {@link #join} starts.
   *
   * @param id UUID of this node
   */
  static Gossip gossip(
      AgentConfig config,
      String id,
      Path data,
      GossipAccess access,
      Supplier<LocalView> local,
      MemberListener listener,
      Consumer<String> fatal) {
    int port = config.get(NetworkKeys.GOSSIP_PORT);
    GossipSettings settings =
        new GossipSettings(
            config.nodeName(),
            new InetSocketAddress(
                InetAddress.ofLiteral(BindAddress.ofGossip(config)), Math.max(0, port)),
            new Endpoint(InetAddress.ofLiteral(config.advertiseAddress()), Math.max(0, port)),
            tags(config, id),
            data,
            config.get(MemberKeys.RECONNECT_TIMEOUT),
            config.get(MemberKeys.TIMING),
            new GossipSettings.Joins(
                config.get(MemberKeys.START_MEMBERS),
                config.get(MemberKeys.RETRY_MEMBERS),
                config.get(MemberKeys.RETRY_INTERVAL),
                config.get(MemberKeys.RETRY_MAX),
                config.get(MemberKeys.REJOIN_AFTER_LEAVE)),
            new GossipSettings.Encryption(
                config.get(MemberKeys.ENCRYPT).reveal(),
                config.get(MemberKeys.VERIFY_INCOMING),
                config.get(MemberKeys.VERIFY_OUTGOING),
                !config.get(MemberKeys.KEYRING_IN_MEMORY)));
    DuplicateIdLog duplicates = new DuplicateIdLog(Scheduler.SYSTEM, id, config.server());
    return new Gossip(
        settings,
        access,
        new Gossip.Listener() {
          @Override
          public void changed(List<Member> members) {
            listener.changed(members);
            duplicates.found(members);
          }

          @Override
          public boolean appliesTo(UserEvent event) {
            return event.appliesTo(config.nodeName(), local.get().services().values());
          }

          @Override
          public void fatal(String why) {
            fatal.accept(why);
          }
        });
  }

  private static Map<String, String> tags(AgentConfig config, String id) {
    if (!config.server()) {
      return Tags.client(config.datacenter(), id, Version.CURRENT);
    }
    return Tags.server(
        config.datacenter(),
        id,
        Version.CURRENT,
        config.get(NetworkKeys.SERVER_PORT),
        config.get(ServerKeys.EXPECT),
        config.get(TlsKeys.SERVERS).isPresent());
  }

  /** Returns the members that are servers of a datacenter. */
  static List<ServerMember> servers(List<Member> members, String datacenter) {
    List<ServerMember> servers = new ArrayList<>();
    for (Member each : members) {
      String address = Tags.serverAddress(each, datacenter);
      if (!address.isEmpty()) {
        String id = each.tags().getOrDefault(Member.ID, "");
        servers.add(new ServerMember(id, address, AgentStatuses.memberStatus(each)));
      }
    }
    return servers;
  }

  /**
   * Returns the addresses of the members that are alive, even if suspected, by their folded names.
   */
  static Map<String, InetAddress> living(List<Member> members) {
    Map<String, InetAddress> living = new HashMap<>();
    for (Member each : members) {
      if (each.status() == Member.Status.ALIVE) {
        living.put(FoldedNames.fold(each.name()), each.endpoint().address());
      }
    }
    return living;
  }

  /** Returns the versions of the members that are alive, by their names. */
  static Map<String, String> versions(List<Member> members) {
    Map<String, String> versions = new HashMap<>();
    for (Member each : members) {
      if (each.status() == Member.Status.ALIVE) {
        versions.put(each.name(), Tags.version(each));
      }
    }
    return versions;
  }

  /** Returns the addresses of the members that run. */
  static Set<InetAddress> addresses(List<Member> members) {
    Set<InetAddress> addresses = new HashSet<>();
    for (Member each : members) {
      if (each.status() == Member.Status.ALIVE || each.status() == Member.Status.LEAVING) {
        addresses.add(each.endpoint().address());
      }
    }
    return addresses;
  }

  /**
   * Starts the gossip. A single server starts even if that fails, and logs a warning. A client
   * agent must not: if it were no member, the cluster would not notice its failure, and DNS would
   * return its services for ever.
   */
  static void join(Gossip gossip, AgentConfig config, CompletionStage<?> statusesWritten)
      throws IOException {
    int port = config.get(NetworkKeys.GOSSIP_PORT);
    if (port < 0) {
      return;
    }
    if (!statusesWritten.toCompletableFuture().isDone()) {
      gossip.statusesOutdated();
    }
    try {
      gossip.start();
      var _ = statusesWritten.thenRun(gossip::statusesWritten);
    } catch (IOException e) {
      IOException why =
          ClientListeners.withPortHolder(
              new IOException(
                  ("gossip cannot listen on %s:%d: %s; choose another port with -serf-lan-port"
                          + " or ports.serf_lan")
                      .formatted(BindAddress.ofGossip(config), port, e.getMessage()),
                  e),
              port);
      if (!config.server() || config.get(ServerKeys.EXPECT) != 1) {
        throw why;
      }
      LOG.log(
          System.Logger.Level.WARNING,
          "other members cannot join this agent: " + why.getMessage() + ", and restart the agent");
      return;
    }
    LOG.log(
        System.Logger.Level.INFO,
        "gossip listening on=%s port=%d".formatted(BindAddress.ofGossip(config), port));
  }
}
