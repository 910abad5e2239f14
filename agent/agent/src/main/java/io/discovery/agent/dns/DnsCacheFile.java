package io.discovery.agent.dns;

import io.discovery.acl.Identity;
import io.discovery.acl.Permissions;
import io.discovery.backend.forwarding.AccessCodec;
import io.discovery.backend.topics.PollCodec;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import io.discovery.federation.Poll;
import io.discovery.federation.Publisher;
import io.discovery.federation.Scope;
import io.discovery.federation.TopicCache;
import io.discovery.federation.Version;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The content of a client agent's file {@code dns-cache}. It is compressed with gzip, whose
 * checksum shows damage.
 *
 * @param confirmedMillis when the views were current, ms since the epoch
 */
record DnsCacheFile(
    String datacenter,
    long confirmedMillis,
    Permissions permissions,
    Map<Topic.Subscribable, Snapshot> views) {
  private static final int FORMAT = 1;

  /** More than the topics of a client agent take, bytes. */
  private static final int MAX_BYTES = 32 << 20;

  byte[] encode() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(new GZIPOutputStream(bytes))) {
      out.writeInt(FORMAT);
      out.writeLong(confirmedMillis);
      write(out, AccessCodec.encode(Identity.of(permissions, permissions)));
      List<Poll.Wanted> topics =
          views.keySet().stream().map(each -> new Poll.Wanted(each, Version.NONE)).toList();
      write(out, PollCodec.encode(datacenter, new Poll(Scope.LOCAL, topics, false)));
      for (Snapshot each : views.values()) {
        write(out, Publisher.encode(TopicView.withoutOutputs(each), Scope.LOCAL));
      }
    }
    return bytes.toByteArray();
  }

  private static void write(DataOutputStream out, byte[] part) throws IOException {
    out.writeInt(part.length);
    out.write(part);
  }

  static DnsCacheFile decode(InputStream file) throws IOException {
    try (InputStream whole = new GZIPInputStream(file)) {
      DataInputStream in =
          new DataInputStream(new ByteArrayInputStream(whole.readNBytes(MAX_BYTES)));
      if (in.readInt() != FORMAT) {
        throw new IOException(
            "the file is damaged, or was written by a newer version of discovery");
      }
      long confirmed = in.readLong();
      Permissions permissions = AccessCodec.decodeIdentity(in.readNBytes(in.readInt())).withAcls();
      PollCodec.AddressedPoll topics =
          PollCodec.decodePoll(in.readNBytes(in.readInt()), Scope.LOCAL);
      Map<Topic.Subscribable, Snapshot> views = new HashMap<>();
      for (Poll.Wanted each : topics.poll().topics()) {
        views.put(each.topic(), TopicCache.decode(in.readNBytes(in.readInt())));
      }
      return new DnsCacheFile(topics.datacenter(), confirmed, permissions, views);
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  LastKnown lastKnown() {
    return new LastKnown(this::view, permissions, confirmedMillis);
  }

  /** The target of an SRV record is known from its service, even if nobody has asked for it. */
  private @Nullable Snapshot view(Topic.Subscribable topic) {
    Snapshot found = views.get(topic);
    return found == null && topic instanceof Topic.OfNode
        ? views.values().stream()
            .filter(each -> TopicView.exists(each, topic))
            .findAny()
            .orElse(null)
        : found;
  }
}
