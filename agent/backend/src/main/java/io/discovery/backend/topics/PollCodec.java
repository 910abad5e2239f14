package io.discovery.backend.topics;

import com.google.protobuf.UnsafeByteOperations;
import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.catalog.Topic;
import io.discovery.catalog.acl.Hidden;
import io.discovery.federation.Poll;
import io.discovery.federation.Scope;
import io.discovery.federation.Update;
import io.discovery.federation.Version;
import io.discovery.rpc.Wire;
import io.discovery.rpc.wire.PollRequest;
import io.discovery.rpc.wire.PollResponse;
import io.discovery.rpc.wire.TopicChange;
import io.discovery.rpc.wire.WantedTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;

/** Encodes polls and their answers. Decoding throws {@link IllegalArgumentException}. */
public final class PollCodec {
  /** Most topics of a poll that are accepted: more than a cache holds. */
  private static final int MAX_TOPICS = 2 * Scope.REMOTE.maxTopics;

  /** A poll for the topics of one datacenter. */
  public record AddressedPoll(String datacenter, Poll poll) {}

  /**
   * The answer to a poll.
   *
   * @param rest 0, or the number for NEXT_PART if the answer has only the beginning of its content
   */
  public record Answer(List<Update> updates, long rest) {
    /** Fetches the remaining parts of a long content. */
    public CompletionStage<List<Update>> whole(LongFunction<ResponsePart.Continuation> parts) {
      return rest != 0 && updates.getFirst() instanceof Update.Changed first
          ? new ResponsePart(first.content(), parts.apply(rest))
              .whole(Scope.LOCAL.maxAnswerBytes)
              .thenApply(content -> List.of(first.with(content)))
          : CompletableFuture.completedStage(updates);
    }
  }

  private PollCodec() {}

  /** Encodes the body of POLL or POLL_LOCAL. */
  public static byte[] encode(String datacenter, Poll poll) {
    PollRequest.Builder request =
        PollRequest.newBuilder().setDatacenter(datacenter).setAtOnce(poll.atOnce());
    for (Poll.Wanted each : poll.topics()) {
      WantedTopic.Builder m =
          WantedTopic.newBuilder()
              .setEpoch(each.seen().epoch())
              .setIndex(each.seen().index())
              .setBase(each.base())
              .setDigest(each.digest());
      request.addTopics(
          switch (each.topic()) {
            case Topic.OfService t -> m.setService(t.name());
            case Topic.OfBriefService t -> m.setBriefService(t.name());
            case Topic.OfNode t -> m.setNode(t.name());
            case Topic.OfQuery t -> m.setQuery(t.name());
            case Topic.Nodes _ -> m.setNodes(true);
            case Topic.Services _ -> m.setServices(true);
            case Topic.OfAddress t -> m.setAddress(t.address());
          });
    }
    return request.build().toByteArray();
  }

  /** Decodes the body of POLL or POLL_LOCAL. */
  public static AddressedPoll decodePoll(byte[] body, Scope scope) {
    PollRequest request = Wire.parse("message", PollRequest::parseFrom, body);
    if (request.getTopicsCount() > MAX_TOPICS) {
      throw new IllegalArgumentException("a poll names more than " + MAX_TOPICS + " topics");
    }
    List<Poll.Wanted> wanted = new ArrayList<>();
    for (WantedTopic m : request.getTopicsList()) {
      Topic.Subscribable topic =
          switch (m.getTopicCase()) {
            case SERVICE -> new Topic.OfService(m.getService());
            case BRIEF_SERVICE -> new Topic.OfBriefService(m.getBriefService());
            case NODE -> new Topic.OfNode(m.getNode());
            case QUERY -> new Topic.OfQuery(m.getQuery());
            case ADDRESS -> new Topic.OfAddress(m.getAddress());
            case NODES -> new Topic.Nodes();
            case SERVICES -> new Topic.Services();
            case TOPIC_NOT_SET ->
                throw new IllegalArgumentException("unknown topic of a newer version");
          };
      if (!scope.covers(topic)) {
        throw new IllegalArgumentException("other datacenters cannot follow " + topic);
      }
      wanted.add(
          new Poll.Wanted(
              topic, new Version(m.getEpoch(), m.getIndex()), m.getBase(), m.getDigest()));
    }
    return new AddressedPoll(request.getDatacenter(), new Poll(scope, wanted, request.getAtOnce()));
  }

  /** Encodes an answer. */
  public static byte[] encode(Answer answer) {
    PollResponse.Builder response = PollResponse.newBuilder().setRest(answer.rest());
    for (Update each : answer.updates()) {
      TopicChange.Builder m = TopicChange.newBuilder();
      response.addUpdates(
          switch (each) {
            case Update.Unchanged u ->
                m.setUnchanged(true).setCurrentMillis(u.currentMillis()).setValidIndex(u.index());
            case Update.Changed u ->
                m.setContent(UnsafeByteOperations.unsafeWrap(u.content()))
                    .setDifference(u.difference())
                    .setEpoch(u.version().epoch())
                    .setIndex(u.version().index())
                    .setHidden(u.version().hidden().number())
                    .setCurrentMillis(u.currentMillis());
            case Update.Postponed _ -> m.setPostponed(true);
            case Update.Unavailable u -> m.setUnavailable(u.why());
            case Update.TooLarge _ -> m.setTooLarge(true);
          });
    }
    return response.build().toByteArray();
  }

  /** Decodes an answer. */
  public static Answer decodeAnswer(byte[] body) {
    PollResponse response = Wire.parse("message", PollResponse::parseFrom, body);
    List<Update> updates = new ArrayList<>();
    for (TopicChange m : response.getUpdatesList()) {
      updates.add(
          switch (m.getWhatCase()) {
            case UNCHANGED -> new Update.Unchanged(m.getCurrentMillis(), m.getValidIndex());
            case CONTENT ->
                new Update.Changed(
                    new Version(m.getEpoch(), m.getIndex(), hidden(m.getHidden())),
                    m.getContent().toByteArray(),
                    m.getDifference(),
                    m.getCurrentMillis());
            case POSTPONED -> new Update.Postponed();
            case UNAVAILABLE -> new Update.Unavailable(m.getUnavailable());
            case TOO_LARGE -> new Update.TooLarge();
            case WHAT_NOT_SET -> new Update.Unavailable("unknown answer from a newer version");
          });
    }
    return new Answer(updates, response.getRest());
  }

  private static Hidden hidden(int number) {
    for (Hidden each : Hidden.values()) {
      if (each.number() == number) {
        return each;
      }
    }
    return Hidden.ALL_NAMES;
  }
}
