package io.discovery.backend.topics;

import com.google.protobuf.UnsafeByteOperations;
import io.discovery.catalog.Topic;
import io.discovery.federation.Poll;
import io.discovery.federation.Scope;
import io.discovery.federation.Update;
import io.discovery.federation.Version;
import io.discovery.rpc.Ids;
import io.discovery.rpc.Wire;
import io.discovery.rpc.wire.BodyPart;
import io.discovery.rpc.wire.Follow;
import io.discovery.rpc.wire.Followed;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * FOLLOW: the poll for one topic of the own datacenter, as the versions 0.1.0 and 0.2.0 encode it.
 * It names the cluster in place of the epoch. Decoding throws {@link IllegalArgumentException}.
 */
public final class FollowCodec {
  /** An answer, and the cluster from which it is. */
  public record Decoded(PollCodec.Answer answer, UUID cluster) {}

  private FollowCodec() {}

  /**
   * Encodes a poll for an older server.
   *
   * @param cluster that of the last answer, or null
   */
  public static byte[] encode(Poll poll, @Nullable UUID cluster) {
    Poll.Wanted wanted = poll.topics().getFirst();
    Follow.Builder m = Follow.newBuilder().setAtOnce(poll.atOnce());
    if (cluster != null && Version.epoch(cluster) == wanted.seen().epoch()) {
      m.setCluster(Ids.encode(cluster)).setSeen(wanted.seen().index());
    }
    switch (wanted.topic()) {
      case Topic.OfService t -> m.setService(t.name());
      case Topic.OfNode t -> m.setNode(t.name());
      case Topic.OfBriefService t -> m.setService(t.name());
      case Topic.OfAddress t -> m.setAddress(t.address());
      case Topic.OfQuery t -> m.setQuery(t.name());
      case Topic.Nodes _ -> m.setNodes(true);
      case Topic.Services _ -> m.setServices(true);
    }
    return m.build().toByteArray();
  }

  /** Decodes the poll of an older client agent. */
  public static Poll decodePoll(byte[] body) {
    Follow m = Wire.parse("topic", Follow::parseFrom, body);
    Topic.Subscribable topic =
        switch (m.getTopicCase()) {
          case SERVICE -> new Topic.OfService(m.getService());
          case NODE -> new Topic.OfNode(m.getNode());
          case ADDRESS -> new Topic.OfAddress(m.getAddress());
          case QUERY -> new Topic.OfQuery(m.getQuery());
          case NODES -> new Topic.Nodes();
          case SERVICES -> new Topic.Services();
          case TOPIC_NOT_SET ->
              throw new IllegalArgumentException("unknown topic from a newer version");
        };
    Version seen =
        m.getCluster().isEmpty()
            ? Version.NONE
            : new Version(Version.epoch(Ids.decode(m.getCluster())), m.getSeen());
    return new Poll(Scope.LOCAL, List.of(new Poll.Wanted(topic, seen)), m.getAtOnce());
  }

  /**
   * Returns an update that older client agents know: they find by its length that a content is too
   * large.
   */
  public static Update expressible(Update update) {
    return update instanceof Update.TooLarge
        ? new Update.Changed(Version.NONE, new byte[Scope.LOCAL.maxAnswerBytes + 1], 0)
        : update;
  }

  /**
   * Encodes the answer to an older client agent. It finds the index of a content in the content.
   */
  public static byte[] encode(PollCodec.Answer answer, UUID cluster) {
    Followed.Builder m = Followed.newBuilder().setCluster(Ids.encode(cluster));
    Update update = answer.updates().getFirst();
    if (update instanceof Update.Changed changed) {
      m.setMark(changed.version().index())
          .setContent(
              BodyPart.newBuilder()
                  .setContent(UnsafeByteOperations.unsafeWrap(changed.content()))
                  .setRest(answer.rest()));
    } else if (update instanceof Update.Unchanged same) {
      m.setIndex(same.index());
    }
    return m.build().toByteArray();
  }

  /** Decodes the answer of an older server. */
  public static Decoded decodeAnswer(byte[] body) {
    Followed m = Wire.parse("content", Followed::parseFrom, body);
    UUID cluster = Ids.decode(m.getCluster());
    Update update =
        m.hasContent()
            ? new Update.Changed(
                new Version(Version.epoch(cluster), m.getMark()),
                m.getContent().getContent().toByteArray(),
                0)
            : new Update.Unchanged(0, m.getIndex());
    return new Decoded(new PollCodec.Answer(List.of(update), m.getContent().getRest()), cluster);
  }
}
