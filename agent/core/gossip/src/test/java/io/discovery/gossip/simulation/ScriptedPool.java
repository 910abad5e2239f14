package io.discovery.gossip.simulation;

import io.discovery.gossip.Input;
import io.discovery.gossip.Member;
import io.discovery.gossip.MembershipPolicy;
import io.discovery.gossip.Output;
import io.discovery.gossip.Output.Event.Change;
import io.discovery.gossip.Output.Event.Changed;
import io.discovery.gossip.Settings;
import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.StreamMessage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A few named members for tests that describe a sequence of events. */
public final class ScriptedPool implements World.Observer {
  /**
   * Time after which the members have finished the more frequent push/pulls that follow a join, s.
   */
  private static final double SETTLED_SECONDS = 16;

  private final World world = new World(1, this);
  private Listener listener = new Listener() {};
  private long since;
  private final Map<String, Machine> machines = new LinkedHashMap<>();
  private final Map<String, List<Output.Event>> events = new TreeMap<>();

  /** Receives all messages and events, with the seconds since it was set. */
  interface Listener {
    default void sent(double seconds, String from, String to, Output.Packet packet) {}

    default void sentOnStream(double seconds, StreamMessage message) {}

    default void reported(double seconds, String at, Output.Event event) {}
  }

  void listen(Listener listener) {
    this.listener = listener;
    since = world.now();
  }

  /** Returns a pool of members that know each other. */
  public static ScriptedPool of(String... names) {
    ScriptedPool pool = new ScriptedPool();
    for (String name : names) {
      pool.start(name, name, Map.of(), Keyring.NONE, MembershipPolicy.OPEN);
    }
    for (String name : names) {
      if (!name.equals(names[0])) {
        pool.join(name, names[0]);
      }
    }
    pool.run(SETTLED_SECONDS);
    pool.events.clear();
    return pool;
  }

  /**
   * Starts a member on a machine of its own.
   *
   * @param key identifies the machine in the test
   */
  public void start(
      String key, String name, Map<String, String> tags, Keyring keyring, MembershipPolicy policy) {
    Map<String, String> all = new TreeMap<>(tags);
    all.putIfAbsent(Member.ID, "id-of-" + key);
    all.values().removeIf(String::isEmpty);
    Machine machine =
        world.machine(
            endpoint -> Settings.lan(name, endpoint, all, machines.size(), keyring, policy));
    machines.put(key, machine);
    world.start(machine);
  }

  /** Starts a member whose name is its key. */
  public void start(String key) {
    start(key, key, Map.of(), Keyring.NONE, MembershipPolicy.OPEN);
  }

  /** Joins one member to the pool of another. */
  public void join(String key, String other) {
    deliver(key, new Input.Join(7, List.of(machine(other).endpoint), false));
  }

  /** Passes an input to a member. */
  public void deliver(String key, Input input) {
    world.deliver(machine(key), input);
  }

  /** Advances the time. */
  public void run(double seconds) {
    world.runUntil(world.now() + (long) (seconds * World.SECOND));
  }

  /** Kills the process of a member. */
  public void kill(String key) {
    world.kill(machine(key));
  }

  /** Starts a member again from its snapshot. */
  public void restart(String key) {
    world.start(machine(key));
  }

  /** Pauses the process of a member. */
  public void pause(String key, double seconds) {
    world.pause(machine(key), (long) (seconds * World.SECOND));
  }

  /** Disconnects a member from the network, or connects it again. */
  public void unplug(String key, boolean unplugged) {
    machine(key).unplugged = unplugged;
  }

  /** Returns the events of one kind that a member has reported since the last call. */
  public <T extends Output.Event> List<T> events(String key, Class<T> kind) {
    List<Output.Event> all = events.computeIfAbsent(key, _ -> new ArrayList<>());
    List<T> found = all.stream().filter(kind::isInstance).map(kind::cast).toList();
    all.removeIf(kind::isInstance);
    return found;
  }

  /** Returns the changes of one member that another one has reported since the last call. */
  public List<Change> changes(String key, String about) {
    return events(key, Changed.class).stream()
        .filter(changed -> changed.member().name().equals(about))
        .map(Changed::change)
        .toList();
  }

  /** Returns the record that a member has of another one, or null if there is none. */
  public @Nullable Member seen(String key, String about) {
    var core = machine(key).core;
    return core == null ? null : core.member(about);
  }

  /** Returns the status in that record, or {@link Member.Status#NONE} if there is none. */
  public Member.Status status(String key, String about) {
    Member member = seen(key, about);
    return member == null ? Member.Status.NONE : member.status();
  }

  /** Returns the address of a member. */
  public Endpoint endpoint(String key) {
    return machine(key).endpoint;
  }

  /** Returns the port of a member. */
  public int port(String key) {
    return endpoint(key).port();
  }

  @Override
  public void sent(Machine from, Output.Packet packet) {
    listener.sent(seconds(), key(from), key(world.find(packet.to())), packet);
  }

  @Override
  public void sentOnStream(StreamMessage message) {
    listener.sentOnStream(seconds(), message);
  }

  @Override
  public void reported(Machine at, Output.Event event) {
    events.computeIfAbsent(key(at), _ -> new ArrayList<>()).add(event);
    listener.reported(seconds(), key(at), event);
  }

  private double seconds() {
    return (world.now() - since) / 1e9;
  }

  private String key(Machine machine) {
    return machines.entrySet().stream()
        .filter(each -> each.getValue() == machine)
        .map(Map.Entry::getKey)
        .findFirst()
        .orElseThrow();
  }

  private Machine machine(String key) {
    Machine machine = machines.get(key);
    if (machine == null) {
      throw new IllegalArgumentException("there is no " + key);
    }
    return machine;
  }
}
