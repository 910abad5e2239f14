package io.discovery.datacenters;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.discovery.catalog.Topic;
import io.discovery.federation.Announcement;
import io.discovery.federation.Directory;
import io.discovery.federation.Poll;
import io.discovery.federation.TopicCache;
import io.discovery.federation.Update;
import io.discovery.federation.Version;
import io.discovery.os.HostPort;
import io.discovery.rpc.wire.AnnouncementMessage;
import io.discovery.rpc.wire.DatacenterMessage;
import io.discovery.rpc.wire.PollRequest;
import io.discovery.rpc.wire.PollResponse;
import io.discovery.rpc.wire.ServerMessage;
import io.discovery.rpc.wire.StoredDirectory;
import io.discovery.rpc.wire.TopicChange;
import io.discovery.rpc.wire.WantedTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Encodes and decodes {@code datacenters.proto}. Decoding throws {@link IllegalArgumentException}.
 */
final class DatacenterCodec {
  /** Most topics of a poll that are accepted: more than a cache holds. */
  private static final int MAX_TOPICS = 2 * TopicCache.MAX_TOPICS;

  /** A poll for the topics of one datacenter. */
  record AddressedPoll(String datacenter, Poll poll) {}

  interface Parser<T> {
    T parse(byte[] bytes) throws InvalidProtocolBufferException;
  }

  private DatacenterCodec() {}

  static <T> T parse(Parser<T> parser, byte[] bytes) {
    try {
      return parser.parse(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("invalid message: " + e.getMessage(), e);
    }
  }

  static byte[] encode(String datacenter, Poll poll) {
    PollRequest.Builder request = PollRequest.newBuilder().setDatacenter(datacenter);
    for (Poll.Wanted each : poll.topics()) {
      WantedTopic.Builder m =
          WantedTopic.newBuilder().setEpoch(each.seen().epoch()).setIndex(each.seen().index());
      request.addTopics(
          switch (each.topic()) {
            case Topic.OfService t -> m.setService(t.name());
            case Topic.OfNode t -> m.setNode(t.name());
            case Topic.OfQuery t -> m.setQuery(t.name());
            case Topic.Nodes _ -> m.setNodes(true);
            case Topic.Services _ -> m.setServices(true);
            default -> throw new IllegalStateException("cannot be followed: " + each.topic());
          });
    }
    return request.build().toByteArray();
  }

  static AddressedPoll decodePoll(byte[] body) {
    PollRequest request = parse(PollRequest::parseFrom, body);
    if (request.getTopicsCount() > MAX_TOPICS) {
      throw new IllegalArgumentException("a poll names more than " + MAX_TOPICS + " topics");
    }
    List<Poll.Wanted> wanted = new ArrayList<>();
    for (WantedTopic m : request.getTopicsList()) {
      Topic.Subscribable topic =
          switch (m.getTopicCase()) {
            case SERVICE -> new Topic.OfService(m.getService());
            case NODE -> new Topic.OfNode(m.getNode());
            case QUERY -> new Topic.OfQuery(m.getQuery());
            case NODES -> new Topic.Nodes();
            case SERVICES -> new Topic.Services();
            case TOPIC_NOT_SET ->
                throw new IllegalArgumentException("unknown topic of a newer version");
          };
      wanted.add(new Poll.Wanted(topic, new Version(m.getEpoch(), m.getIndex())));
    }
    return new AddressedPoll(request.getDatacenter(), new Poll(wanted));
  }

  static byte[] encode(List<Update> updates) {
    PollResponse.Builder response = PollResponse.newBuilder();
    for (Update each : updates) {
      TopicChange.Builder m = TopicChange.newBuilder();
      response.addUpdates(
          switch (each) {
            case Update.Unchanged u -> m.setUnchanged(true).setCurrentMillis(u.currentMillis());
            case Update.Changed u ->
                m.setContent(UnsafeByteOperations.unsafeWrap(u.content()))
                    .setEpoch(u.version().epoch())
                    .setIndex(u.version().index())
                    .setCurrentMillis(u.currentMillis());
            case Update.Postponed _ -> m.setPostponed(true);
            case Update.Unavailable u -> m.setUnavailable(u.why());
            case Update.TooLarge _ -> m.setTooLarge(true);
          });
    }
    return response.build().toByteArray();
  }

  static List<Update> decodeUpdates(byte[] body) {
    List<Update> updates = new ArrayList<>();
    for (TopicChange m : parse(PollResponse::parseFrom, body).getUpdatesList()) {
      updates.add(
          switch (m.getWhatCase()) {
            case UNCHANGED -> new Update.Unchanged(m.getCurrentMillis());
            case CONTENT ->
                new Update.Changed(
                    new Version(m.getEpoch(), m.getIndex()),
                    m.getContent().toByteArray(),
                    m.getCurrentMillis());
            case POSTPONED -> new Update.Postponed();
            case UNAVAILABLE -> new Update.Unavailable(m.getUnavailable());
            case TOO_LARGE -> new Update.TooLarge();
            case WHAT_NOT_SET -> new Update.Unavailable("unknown answer of a newer version");
          });
    }
    return updates;
  }

  static byte[] encode(Announcement announcement) {
    AnnouncementMessage.Builder m =
        AnnouncementMessage.newBuilder()
            .setLeader(announcement.leader())
            .addAllServers(messages(announcement.servers()));
    announcement.pool().forEach((name, servers) -> m.addPool(message(name, servers, true)));
    return m.build().toByteArray();
  }

  static Announcement decodeAnnouncement(byte[] body) {
    AnnouncementMessage m = parse(AnnouncementMessage::parseFrom, body);
    Map<String, List<Announcement.Server>> pool = new HashMap<>();
    m.getPoolList().forEach(each -> pool.put(each.getName(), servers(each.getServersList())));
    return new Announcement(m.getLeader(), servers(m.getServersList()), pool);
  }

  /** Declared datacenters are left out: the configuration has them. */
  static byte[] encode(Directory directory) {
    StoredDirectory.Builder m =
        StoredDirectory.newBuilder()
            .setOwn(directory.own())
            .addAllSeeds(directory.seeds())
            .addAllJoined(directory.joined());
    directory
        .learned()
        .forEach((name, known) -> m.addLearned(message(name, known.servers(), known.inPool())));
    return m.build().toByteArray();
  }

  static Directory decodeDirectory(byte[] content) {
    StoredDirectory m = parse(StoredDirectory::parseFrom, content);
    SortedMap<String, Directory.Learned> learned = new TreeMap<>();
    for (DatacenterMessage each : m.getLearnedList()) {
      learned.put(
          each.getName(), new Directory.Learned(servers(each.getServersList()), each.getInPool()));
    }
    m.getJoinedList().forEach(HostPort::of);
    return new Directory(m.getOwn(), m.getSeedsList(), m.getJoinedList(), new TreeMap<>(), learned);
  }

  private static DatacenterMessage message(
      String name, List<Announcement.Server> servers, boolean inPool) {
    return DatacenterMessage.newBuilder()
        .setName(name)
        .addAllServers(messages(servers))
        .setInPool(inPool)
        .build();
  }

  private static List<ServerMessage> messages(List<Announcement.Server> servers) {
    return servers.stream()
        .map(
            each ->
                ServerMessage.newBuilder()
                    .setNode(each.node())
                    .setAddress(each.address())
                    .setAlive(each.alive())
                    .build())
        .toList();
  }

  private static List<Announcement.Server> servers(List<ServerMessage> messages) {
    return messages.stream()
        .map(
            m ->
                new Announcement.Server(
                    m.getNode(), HostPort.of(m.getAddress()).toString(), m.getAlive()))
        .toList();
  }
}
