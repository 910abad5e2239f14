package io.discovery.simulator.locks;

import io.discovery.catalog.Command;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.sessions.Session;
import io.discovery.history.LockTenure;
import io.discovery.world.RandomSource;
import io.discovery.world.World;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A client with a session that acquires a lock. It requests the lock repeatedly, because after a
 * restore the session may exist while another one holds the key. It can be certain of the lock for
 * one TTL after its last request. The client sometimes crashes without releasing the lock, is
 * sometimes paused for too long, and starts again with another session.
 */
public final class LockClient {
  private static final long MILLI = 1_000_000;

  private static final long MIN_TTL_MILLIS = 500;
  private static final long MAX_TTL_MILLIS = 1_500;

  /**
   * The lock delay is longer than the TTL by this, ms. The delay begins when the end of the session
   * was requested, and that request may be in flight for as long as a leader without a majority
   * stays leader.
   */
  private static final long MAX_IN_FLIGHT_MILLIS = 1_000;

  private static final int ONE_IN_CRASHES = 12;
  private static final int ONE_IN_PAUSES = 25;
  private static final int ONE_IN_RELEASES = 6;
  private static final long MAX_PAUSE_NANOS = 5_000 * MILLI;
  private static final long MAX_RETRY_NANOS = 200 * MILLI;

  private final String name;
  private final World world;
  private final RandomSource random;
  private final LockConnection connection;
  private final LockChecker checker;
  private Session session;
  private int incarnation;
  private boolean stopped;
  private long pausedUntil;
  private String key = LockChecker.KEYS.getFirst();
  private boolean holds;
  private long number;
  private long certainFrom;
  private long certainUntil;

  /**
   * Creates a client without starting it.
   *
   * @param name a unique name
   */
  public LockClient(String name, World world, LockConnection connection, LockChecker checker) {
    this.name = name;
    this.world = world;
    this.connection = connection;
    this.checker = checker;
    random = world.random();
    session = next();
  }

  /** Starts with a new session. */
  public void start() {
    session = next();
    create();
  }

  /** Crashes permanently, without releasing the lock. */
  public void stop() {
    crash();
    stopped = true;
  }

  private Session next() {
    incarnation++;
    Duration ttl = Duration.ofMillis(random.between(MIN_TTL_MILLIS, MAX_TTL_MILLIS));
    return new Session(
        name + "-" + incarnation,
        "",
        "node-" + random.below(4),
        List.of(),
        List.of(),
        List.of(),
        ttl.plusMillis(MAX_IN_FLIGHT_MILLIS),
        random.oneIn(3) ? Session.Behavior.DELETE : Session.Behavior.RELEASE,
        "",
        ttl);
  }

  /** Schedules work of this incarnation, after the pause if it is paused. */
  private void later(long nanos, Runnable what) {
    int mine = incarnation;
    world.after(
        nanos,
        () -> {
          if (stopped || mine != incarnation) {
            return;
          }
          if (world.now() < pausedUntil) {
            later(pausedUntil - world.now(), what);
          } else {
            what.run();
          }
        });
  }

  /** A callback of this incarnation, which runs after the pause. */
  private Consumer<LockConnection.Answer> whileRunning(Consumer<LockConnection.Answer> what) {
    int mine = incarnation;
    return answer -> {
      if (!stopped && mine == incarnation) {
        later(0, () -> what.accept(answer));
      }
    };
  }

  private long retryNanos() {
    return random.between(0, MAX_RETRY_NANOS);
  }

  private long partOfTtl() {
    return session.ttl().toNanos() / random.between(2, 4);
  }

  private void create() {
    long sent = world.now();
    connection.submit(
        new Command.SessionCreate(session),
        whileRunning(answer -> {
          switch (answer) {
            case DONE -> {
              checker.renewed(session, sent);
              later(partOfTtl(), this::renew);
              later(0, this::acquire);
            }
            case REFUSED -> registerNode();
            case CONFLICT, NOT_NOW, UNKNOWN -> restart(retryNanos());
          }
        }));
  }

  private void registerNode() {
    Node node = new Node(session.node(), "", "10.0.0.1", new TreeMap<>(), new TreeMap<>());
    connection.submit(
        new Command.Register(node, true, List.of(), List.of()), whileRunning(_ -> restart(0)));
  }

  private void renew() {
    if (random.oneIn(ONE_IN_CRASHES)) {
      restart(random.between(0, MAX_PAUSE_NANOS));
      return;
    }
    if (random.oneIn(ONE_IN_PAUSES)) {
      pausedUntil = world.now() + random.between(0, MAX_PAUSE_NANOS);
    }
    long sent = world.now();
    connection.renew(
        session.id(),
        whileRunning(answer -> {
          switch (answer) {
            case DONE -> {
              checker.renewed(session, sent);
              later(partOfTtl(), this::renew);
            }
            case REFUSED -> restart(retryNanos());
            case CONFLICT, NOT_NOW, UNKNOWN -> later(retryNanos(), this::renew);
          }
        }));
  }

  private void acquire() {
    if (!holds) {
      key = random.of(LockChecker.KEYS);
    }
    long sent = world.now();
    connection.submit(
        new Command.KvAcquire(key, value(), 0, session.id()),
        whileRunning(answer -> {
          switch (answer) {
            case DONE -> acquired(sent);
            case CONFLICT, REFUSED -> {
              lost();
              later(retryNanos(), this::acquire);
            }
            case NOT_NOW, UNKNOWN -> later(retryNanos(), this::acquire);
          }
        }));
  }

  private byte[] value() {
    return session.id().getBytes(StandardCharsets.US_ASCII);
  }

  private void acquired(long sent) {
    long now = checker.number(key, session.id());
    if (holds && now != number) {
      // Another client held the key in the meantime, or holds it since a restore.
      certainUntil = Math.min(certainUntil, world.now());
      lost();
    }
    if (!holds) {
      holds = true;
      number = now;
      certainFrom = world.now();
    }
    certainUntil = sent + session.ttl().toNanos();
    later(partOfTtl(), random.oneIn(ONE_IN_RELEASES) ? this::release : this::acquire);
  }

  private void lost() {
    if (holds) {
      holds = false;
      checker.held(key, new LockTenure(session.id(), number, certainFrom, certainUntil, 0));
    }
  }

  private void release() {
    certainUntil = Math.min(certainUntil, world.now());
    lost();
    connection.submit(
        new Command.KvRelease(key, value(), 0, session.id()),
        whileRunning(answer -> {
          switch (answer) {
            case DONE, CONFLICT, REFUSED -> later(retryNanos(), this::acquire);
            // The release may still be in flight, and would end a lock that the session
            // acquires now.
            case NOT_NOW, UNKNOWN -> restart(retryNanos());
          }
        }));
  }

  private void crash() {
    lost();
    incarnation++;
    pausedUntil = 0;
  }

  private void restart(long nanos) {
    crash();
    later(nanos, this::start);
  }
}
