package io.discovery.dns;

import io.discovery.catalog.Topic;
import io.discovery.catalog.fleet.LookupSink;
import io.discovery.catalog.fleet.ServiceLookup;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.values.KnownDatacenter;
import io.discovery.dns.wire.RecordData;
import io.discovery.dns.wire.ResourceRecord;
import io.discovery.dns.wire.WireName;
import io.discovery.dns.wire.WireWriter;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An answer that is encoded once and copied into every message that needs it.
 *
 * <p>If a record's owner is the question's name, it is encoded as a pointer to that name. So the
 * bytes are valid for any letter case of the question, and the choices can be copied in any order.
 * Only two things depend on the message and are written after the copy: the owner of a glue record,
 * which is a pointer to the target in the answer section, and the serial of an SOA record.
 *
 * <p>Used by one thread, because shuffling reorders the choices in place.
 */
final class EncodedAnswer {
  /** Bytes of header before each record's data: owner as a pointer, type, class, TTL, length. */
  private static final int BEFORE_DATA = 12;

  /** Approximate cost of an object and its arrays, in bytes, for the cache's budget. */
  private static final int OVERHEAD = 256;

  private final int code;
  private final AnswerDependencies dependencies;
  private final int take;
  private final Section choices;
  private final Section glue;

  /** Per choice: the index of its glue, or -1. Choices with the same target share the glue. */
  private final int[] glueOf;

  /** Per choice: the position of its target, in bytes from the choice's start. */
  private final int[] targetAt;

  private final Section authority;

  /** The order of the choices in the last message, which the next message shuffles further. */
  private final int[] order;

  /** Per choice: its position in the message that is being written. */
  private final int[] placedAt;

  /** Per glue: the number of the last message that contains it. */
  private final int[] lastIn;

  /** The registries that the answer was read from; that of the question's own topic is first. */
  private final List<Lookup.Part> parts;

  /** The other datacenters, if the answer depends on them. */
  private final @Nullable List<KnownDatacenter> datacenters;

  private final List<Predicate<RegistrySource>> conditions;

  /** Per position: the end of the choices with the same rank; null if all have the same. */
  private final int @Nullable [] rankEnds;

  private final boolean readsClient;

  private final List<ServiceLookup> services;

  /** The {@link LookupSink#round} in which the services were noted last. */
  private int notedIn = -1;

  /** Per choice: its target if the recursors must resolve it; null if there is no such choice. */
  private @Nullable WireName @Nullable [] externalTargets;

  private int externalTtlSeconds;
  private int externalBytes;

  /** The number of choices in the last message. */
  private int placed;

  private int message;

  /** Weak, like each registry of a cached answer: it must not keep an old catalog in memory. */
  private WeakReference<Registry> validFor;

  private int serial;

  EncodedAnswer(Answer answer, WireName question, Lookup lookup) {
    List<Answer.Choice> all = answer.choices();
    code = answer.code();
    dependencies = answer.dependencies();
    take = answer.take();
    parts = lookup.parts();
    datacenters = lookup.datacentersRead();
    conditions = lookup.conditions();
    readsClient = lookup.readsClient();
    services = lookup.services();
    rankEnds = rankEnds(all);
    validFor = parts.getFirst().registry();
    serial = parts.getFirst().serial();
    glueOf = new int[all.size()];
    targetAt = new int[all.size()];
    order = new int[all.size()];
    placedAt = new int[all.size()];
    Section.Builder records = new Section.Builder(question);
    GlueBuilder glues = new GlueBuilder(question);
    for (int i = 0; i < all.size(); i++) {
      Answer.Choice choice = all.get(i);
      order[i] = i;
      records.add(choice.records());
      RecordData data = choice.records().getFirst().data();
      targetAt[i] = BEFORE_DATA + data.targetAt();
      glueOf[i] = glues.add(data.target(), choice.glue());
    }
    choices = records.build();
    glue = glues.build();
    lastIn = new int[glue.count()];
    Section.Builder last = new Section.Builder(question);
    for (ResourceRecord record : answer.authority()) {
      last.add(List.of(record));
    }
    authority = last.build();
  }

  private static int @Nullable [] rankEnds(List<Answer.Choice> all) {
    if (all.isEmpty() || all.getFirst().rank() == all.getLast().rank()) {
      return null;
    }
    int[] ends = new int[all.size()];
    for (int i = all.size() - 1; i >= 0; i--) {
      boolean last = i == all.size() - 1 || all.get(i).rank() != all.get(i + 1).rank();
      ends[i] = last ? i + 1 : ends[i + 1];
    }
    return ends;
  }

  /** Notes which choices of the answer end at a name outside the zones. */
  void noteExternalTargets(Answer answer, CatalogResolver resolver) {
    List<Answer.Choice> all = answer.choices();
    @Nullable WireName[] targets = new @Nullable WireName[all.size()];
    for (int i = 0; i < targets.length; i++) {
      WireName target = resolver.externalTarget(all.get(i));
      if (target != null) {
        targets[i] = target;
        externalTargets = targets;
        externalTtlSeconds = all.get(i).records().getFirst().ttlSeconds();
        externalBytes += OVERHEAD / 4 + target.length();
      }
    }
  }

  boolean hasExternalTargets() {
    return externalTargets != null;
  }

  /** The names outside the zones in the last message. */
  List<WireName> externalTargets() {
    Set<WireName> found = new LinkedHashSet<>();
    for (int i = 0; i < placed && found.size() < PartialAnswer.MAX_TARGETS; i++) {
      WireName target = externalTargets == null ? null : externalTargets[order[i]];
      if (target != null) {
        found.add(target);
      }
    }
    return List.copyOf(found);
  }

  /** The TTL of the records that refer to names outside the zones. */
  int externalTtlSeconds() {
    return externalTtlSeconds;
  }

  /** Whether the answer depends on the address of the client. */
  boolean readsClient() {
    return readsClient;
  }

  /** Whether the answer is still valid; cheap while the registry is the same object. */
  @SuppressWarnings("ReferenceEquality") // a registry is replaced as a whole, never changed
  boolean holds(RegistrySource source) {
    if (datacenters != null && datacenters != source.datacenters()) {
      return false;
    }
    for (int i = 0; i < conditions.size(); i++) {
      if (!conditions.get(i).test(source)) {
        return false;
      }
    }
    Topic topic = parts.getFirst().topic();
    Registry now = source.registry(topic);
    if (now == null) {
      return dependencies instanceof AnswerDependencies.None;
    }
    boolean same = validFor.refersTo(now);
    if (!same && !dependencies.holds(now)) {
      return false;
    }
    for (int i = 1; i < parts.size(); i++) {
      if (!parts.get(i).isCurrent(source)) {
        return false;
      }
    }
    if (!same) {
      validFor = new WeakReference<>(now);
      serial = ZoneAnswers.serial(now);
    }
    return true;
  }

  /** Notes the services of this answer. Within a round, that costs only one comparison. */
  void noteServices(LookupSink sink) {
    int round = sink.round();
    if (round != notedIn) {
      notedIn = round;
      for (int i = 0; i < services.size(); i++) {
        sink.note(services.get(i));
      }
    }
  }

  /** The serial of the registry for which the answer is valid. */
  int serial() {
    return serial;
  }

  boolean known() {
    return dependencies.known();
  }

  int code() {
    return code;
  }

  /** Approximate memory of the answer, in bytes. */
  int size() {
    int perChoice = 4 * Integer.BYTES;
    return OVERHEAD
        + choices.size()
        + glue.size()
        + authority.size()
        + externalBytes
        + perChoice * (choices.count() + glue.count());
  }

  /**
   * Writes the three sections after the question. Additional records that do not fit are left out
   * silently (RFC 2181 §9); if other records do not fit, {@link Message#truncated} is set.
   */
  void writeTo(Message message, int serial, long seed) {
    placed = writeChoices(message, seed);
    for (int i = 0; i < authority.count(); i++) {
      if (!message.append(authority, i)) {
        message.truncated = true;
        return;
      }
      message.authorityRecords += authority.records(i);
      stamp(message.bytes, message.end - RecordData.Soa.SERIAL_BEFORE_END, serial);
    }
    if (!message.truncated && glue.count() > 0) {
      writeGlue(message);
    }
  }

  private int writeChoices(Message message, long seed) {
    long random = mix(seed);
    for (int i = 0; i < take; i++) {
      random = random * 6364136223846793005L + 1442695040888963407L;
      int end = rankEnds == null ? order.length : rankEnds[i];
      int j = i + (int) (((random >>> 32) * (end - i)) >>> 32);
      int choice = order[j];
      order[j] = order[i];
      order[i] = choice;
      placedAt[choice] = message.end;
      if (!message.append(choices, choice)) {
        message.truncated = true;
        return i;
      }
      message.answerRecords += choices.records(choice);
    }
    return take;
  }

  private void writeGlue(Message to) {
    message++;
    for (int i = 0; i < placed; i++) {
      int choice = order[i];
      int which = glueOf[choice];
      if (which < 0 || lastIn[which] == message) {
        continue;
      }
      lastIn[which] = message;
      int target = placedAt[choice] + targetAt[choice];
      int start = to.end;
      if (target > WireWriter.FARTHEST_POINTED || !to.append(glue, which)) {
        return;
      }
      to.additionalRecords += glue.records(which);
      for (int owner : glue.openOwners(which)) {
        to.bytes[start + owner] = (byte) ((WireWriter.POINTER | target) >>> 8);
        to.bytes[start + owner + 1] = (byte) target;
      }
    }
  }

  private static void stamp(byte[] bytes, int at, int value) {
    bytes[at] = (byte) (value >>> 24);
    bytes[at + 1] = (byte) (value >>> 16);
    bytes[at + 2] = (byte) (value >>> 8);
    bytes[at + 3] = (byte) value;
  }

  /** Distributes consecutive seeds (the finalizer of SplitMix64). */
  static long mix(long seed) {
    long z = (seed ^ (seed >>> 30)) * 0xbf58476d1ce4e5b9L;
    z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
    return z ^ (z >>> 31);
  }

  /** Glue by target, because several choices may have the same target. */
  private static final class GlueBuilder {
    private final Section.Builder records;
    private final Map<WireName, Integer> byTarget = new HashMap<>();

    GlueBuilder(WireName question) {
      records = new Section.Builder(question);
    }

    int add(@Nullable WireName target, List<ResourceRecord> glue) {
      if (target == null || glue.isEmpty()) {
        return -1;
      }
      Integer known = byTarget.get(target);
      if (known != null) {
        return known;
      }
      int added = records.add(glue, target);
      byTarget.put(target, added);
      return added;
    }

    Section build() {
      return records.build();
    }
  }
}
