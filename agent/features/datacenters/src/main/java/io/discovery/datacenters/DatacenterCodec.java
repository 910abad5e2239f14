package io.discovery.datacenters;

import io.discovery.federation.Announcement;
import io.discovery.federation.Directory;
import io.discovery.os.HostPort;
import io.discovery.rpc.Wire;
import io.discovery.rpc.wire.AnnouncementMessage;
import io.discovery.rpc.wire.DatacenterMessage;
import io.discovery.rpc.wire.ServerMessage;
import io.discovery.rpc.wire.StoredDirectory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Encodes and decodes {@code datacenters.proto}. Decoding throws {@link IllegalArgumentException}.
 */
final class DatacenterCodec {

  private DatacenterCodec() {}

  static byte[] encode(Announcement announcement) {
    AnnouncementMessage.Builder m =
        AnnouncementMessage.newBuilder()
            .setLeader(announcement.leader())
            .addAllServers(messages(announcement.servers()));
    announcement.pool().forEach((name, servers) -> m.addPool(message(name, servers, true)));
    return m.build().toByteArray();
  }

  static Announcement decodeAnnouncement(byte[] body) {
    AnnouncementMessage m = Wire.parse("message", AnnouncementMessage::parseFrom, body);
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
    StoredDirectory m = Wire.parse("message", StoredDirectory::parseFrom, content);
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
        .map(each ->
            ServerMessage.newBuilder()
                .setNode(each.node())
                .setAddress(each.address())
                .setAlive(each.alive())
                .build())
        .toList();
  }

  private static List<Announcement.Server> servers(List<ServerMessage> messages) {
    return messages.stream()
        .map(m ->
            new Announcement.Server(
                m.getNode(), HostPort.of(m.getAddress()).toString(), m.getAlive()))
        .toList();
  }
}
