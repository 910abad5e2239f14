package io.discovery.serf;

import io.discovery.fixtures.Await;
import io.discovery.freeports.Ports;
import io.discovery.gossip.Member;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.swim.Timing;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Members in this process, each with its own sockets on its own address. */
public final class Pool implements AutoCloseable {
  private static final long MILLI = 1_000_000;

  /** Ten times as fast as on a real network, because the loopback interface has no latency. */
  private static final Timing FAST =
      new Timing(
          100 * MILLI,
          50 * MILLI,
          3,
          4,
          6,
          8,
          20 * MILLI,
          3,
          4,
          3_000 * MILLI,
          3_000 * MILLI,
          2_000 * MILLI);

  private final Path directory;
  private final int port;
  private final Map<String, Gossip> members = new TreeMap<>();
  private final List<String> fatal = new ArrayList<>();

  /**
   * @param directory for the data directories of the members
   */
  public Pool(Path directory) {
    this.directory = directory;
    this.port = Ports.free();
  }

  /** Creates a pool with the port of another one. */
  Pool(Path directory, Pool other) {
    this.directory = directory;
    this.port = other.port;
  }

  /** Returns the address of a member. */
  InetSocketAddress socketAddress(int number) {
    return new InetSocketAddress(InetAddress.ofLiteral("127.0.0." + (100 + number)), port);
  }

  /** Returns the address of a member as text. */
  public String address(int number) {
    return socketAddress(number).getHostString() + ":" + port;
  }

  /** Options of a member. */
  public static final class Options {
    private @Nullable Map<String, String> tags;
    private Consumer<List<Member>> listener = _ -> {};
    private String datacenter = "home";
    private String key = "";
    private boolean verified = true;
    private List<String> retryJoin = List.of();
    private int retryMax;
    private boolean rejoins;
    private GossipAccess.KeyManagement keys = GossipAccess.KeyManagement.OFF;

    /** Sets the tags instead of its datacenter and id. */
    public Options tags(Map<String, String> all) {
      tags = all;
      return this;
    }

    /** Sets the receiver of the member list after each change. */
    public Options listener(Consumer<List<Member>> one) {
      listener = one;
      return this;
    }

    Options datacenter(String name) {
      datacenter = name;
      return this;
    }

    Options key(String base64) {
      key = base64;
      return this;
    }

    Options managedKeys() {
      keys = GossipAccess.KeyManagement.ON;
      return this;
    }

    Options unverified() {
      verified = false;
      return this;
    }

    /** Sets the addresses that it tries until a join succeeds. */
    public Options retryJoin(String... addresses) {
      retryJoin = List.of(addresses);
      return this;
    }

    Options retryMax(int times) {
      retryMax = times;
      return this;
    }

    /** Lets it rejoin after a leave. */
    public Options rejoins() {
      rejoins = true;
      return this;
    }
  }

  /** Starts a member. An earlier one of the same number must have stopped. */
  public Gossip start(int number, Options options) throws IOException {
    String name = "m" + number;
    Gossip gossip =
        new Gossip(
            new GossipSettings(
                name,
                socketAddress(number),
                new Endpoint(socketAddress(number).getAddress(), port),
                options.tags == null
                    ? Map.of("dc", options.datacenter, "id", "id" + number)
                    : options.tags,
                directory.resolve(name),
                Duration.ofDays(3),
                FAST,
                new GossipSettings.Joins(
                    List.of(),
                    options.retryJoin,
                    Duration.ofMillis(100),
                    options.retryMax,
                    options.rejoins),
                new GossipSettings.Encryption(
                    options.key, options.verified, options.verified, true)),
            FixedEnforcement.access(options.keys),
            new Gossip.Listener() {
              @Override
              public void changed(List<Member> now) {
                options.listener.accept(now);
              }

              @Override
              public boolean appliesTo(UserEvent event) {
                return event.appliesTo(name, List.of());
              }

              @Override
              public void fatal(String why) {
                synchronized (fatal) {
                  fatal.add(name + ": " + why);
                }
              }
            });
    members.put(name, gossip);
    gossip.start();
    return gossip;
  }

  Gossip start(int number) throws IOException {
    return start(number, new Options());
  }

  /** Returns the fatal errors that members have reported. */
  List<String> fatal() {
    synchronized (fatal) {
      return List.copyOf(fatal);
    }
  }

  /** Returns the status of all members in the list of one, by name. */
  static Map<String, Member.Status> seenBy(Gossip one) {
    Map<String, Member.Status> seen = new TreeMap<>();
    one.members().forEach(each -> seen.put(each.name(), each.status()));
    return seen;
  }

  static String failure(CompletionStage<?> stage) {
    return String.valueOf(Await.failure(Throwable.class, stage).getMessage());
  }

  @Override
  public void close() {
    members.values().forEach(Gossip::close);
  }
}
