package io.discovery.timeline.core;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One change that a log entry has made. It contains no value of a key and no other secret. A text
 * that does not apply is empty; {@link EventKind} says which ones apply.
 *
 * @param index of the log entry
 * @param ordinal its position among the events of that entry
 * @param millis the leader's wall clock, ms since the epoch; a later entry may have an earlier time
 * @param services the service of an instance; otherwise all that it concerns, such as those on its
 *     machine
 * @param subject the id of an instance, a key, and so on
 * @param check id of the check that has caused it
 * @param text the output of a check, a reason, or a summary; one line
 * @param actor who has made the change; empty if discovery itself has, or if that is unknown
 * @param token description of the actor's ACL token
 * @param version Puppet's configuration version, or a commit of Git
 * @param details resources of Puppet, the machines of an incident, or the object of an action
 * @param durationMillis how long before the event its Puppet run or its incident began, or 0
 * @param before the instances of the service before the entry; only for events of instances
 * @param after the same after the whole entry
 * @param count number of events for which it stands; it is the last of them
 * @param firstMillis time of the first of them
 */
public record Event(
    long index,
    int ordinal,
    long millis,
    EventKind kind,
    String node,
    List<String> services,
    String subject,
    Cause cause,
    String check,
    String text,
    String actor,
    String token,
    String version,
    List<String> details,
    long durationMillis,
    @Nullable Counts before,
    @Nullable Counts after,
    int count,
    long firstMillis) {

  /** Most details of an event: as many as a turn has resources. */
  public static final int MAX_DETAILS = 32;

  public Event {
    services = List.copyOf(services);
    details = List.copyOf(details);
  }

  /**
   * The instances of a service.
   *
   * @param healthy those that are healthy and in service
   * @param answered those in DNS; more than the healthy ones below a protect threshold
   * @param total the registered and the absent ones
   */
  public record Counts(int healthy, int answered, int total) {}

  /** Why an instance has entered or left DNS. The order is stored: add constants at the end. */
  public enum Cause {
    NONE,
    /** A check of the instance or of its machine. */
    CHECK,
    /** Its machine has failed, left or returned. */
    MACHINE,
    MAINTENANCE,
    /** An operator's weight 0. */
    DRAIN,
    TURN,
    /** The Puppet run that installs it is not over, or is now. */
    ANNOUNCEMENT,
    /** It was registered or deregistered. */
    REGISTRATION,
    /** The share of healthy instances has crossed the protect threshold. */
    PROTECTION,
    /** A snapshot was restored. */
    RESTORE
  }

  /** Its service if it has exactly one, or else an empty text. */
  public String service() {
    return services.size() == 1 ? services.getFirst() : "";
  }

  /** Whether it begins, continues or ends a time in which its service has no healthy instance. */
  public boolean isOfTotalOutage() {
    return before != null && after != null && (before.healthy() == 0 || after.healthy() == 0);
  }

  /** The actor for people, with the name of its token. */
  public String by() {
    return token.isEmpty() ? actor : actor + " (" + token + ")";
  }

  /** Begins an event without any content. */
  public static Builder of(EventKind kind) {
    return new Builder(kind);
  }

  /** Begins a changed copy. */
  public Builder toBuilder() {
    return of(kind)
        .at(index, ordinal, millis)
        .node(node)
        .services(services)
        .subject(subject)
        .cause(cause)
        .check(check)
        .text(text)
        .actor(actor)
        .token(token)
        .version(version)
        .details(details)
        .durationMillis(durationMillis)
        .counts(before, after)
        .repeated(count, firstMillis);
  }

  /** Sets the components of an event by name, because each kind has only a few of them. */
  public static final class Builder {
    private final EventKind kind;
    private long index;
    private int ordinal;
    private long millis;
    private String node = "";
    private List<String> services = List.of();
    private String subject = "";
    private Cause cause = Cause.NONE;
    private String check = "";
    private String text = "";
    private String actor = "";
    private String token = "";
    private String version = "";
    private List<String> details = List.of();
    private long durationMillis;
    private @Nullable Counts before;
    private @Nullable Counts after;
    private int count = 1;
    private long firstMillis;

    private Builder(EventKind kind) {
      this.kind = kind;
    }

    public Builder at(long index, int ordinal, long millis) {
      this.index = index;
      this.ordinal = ordinal;
      this.millis = millis;
      return this;
    }

    /** Sets the only service, or none if the name is empty. */
    public Builder service(String name) {
      return services(name.isEmpty() ? List.of() : List.of(name));
    }

    public Builder node(String node) {
      this.node = node;
      return this;
    }

    public Builder services(List<String> services) {
      this.services = services;
      return this;
    }

    public Builder subject(String subject) {
      this.subject = subject;
      return this;
    }

    public Builder cause(Cause cause) {
      this.cause = cause;
      return this;
    }

    public Builder check(String check) {
      this.check = check;
      return this;
    }

    public Builder text(String text) {
      this.text = text;
      return this;
    }

    public Builder actor(String actor) {
      this.actor = actor;
      return this;
    }

    public Builder token(String token) {
      this.token = token;
      return this;
    }

    public Builder version(String version) {
      this.version = version;
      return this;
    }

    public Builder details(List<String> details) {
      this.details = details;
      return this;
    }

    public Builder durationMillis(long durationMillis) {
      this.durationMillis = durationMillis;
      return this;
    }

    public Builder counts(@Nullable Counts before, @Nullable Counts after) {
      this.before = before;
      this.after = after;
      return this;
    }

    public Builder repeated(int count, long firstMillis) {
      this.count = count;
      this.firstMillis = firstMillis;
      return this;
    }

    public Event build() {
      return new Event(
          index,
          ordinal,
          millis,
          kind,
          node,
          services,
          subject,
          cause,
          check,
          text,
          actor,
          token,
          version,
          details,
          durationMillis,
          before,
          after,
          count,
          count == 1 ? millis : firstMillis);
    }
  }
}
