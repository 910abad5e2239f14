package io.discovery.raft.persistent;

import io.discovery.invariant.Invariant;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The members of a cluster, and the feature level of its entries. Stored in the log as an entry of
 * its own, complete each time. It takes effect as soon as it is in a server's log, committed or not
 * (dissertation §4.1).
 *
 * @param members in the order of their ids, each once
 * @param featureLevel the level that every server must support to apply the following entries;
 *     never decreases
 */
public record Configuration(List<Member> members, int featureLevel) {
  /**
   * Each commit needs a majority of the voters, so each further one makes every write wait for more
   * servers.
   */
  public static final int MAX_VOTERS = 9;

  /** Most members, voters or not: the leader sends every entry to each of them. */
  public static final int MAX_MEMBERS = 32;

  /** No members: the configuration of a server that waits to join a cluster. */
  public static final Configuration NONE = new Configuration(List.of(), 0);

  private static final int FORMAT = 1;

  public Configuration {
    List<Member> sorted = new ArrayList<>(members);
    sorted.sort(Comparator.comparing(Member::id));
    members = List.copyOf(sorted);
    Invariant.check(members.size() <= MAX_MEMBERS, "a cluster has at most 32 members");
    for (int i = 1; i < members.size(); i++) {
      Invariant.check(
          !members.get(i).id().equals(members.get(i - 1).id()), "a server is a member once");
    }
    Invariant.check(voters(members).size() <= MAX_VOTERS, "a cluster has at most 9 voters");
  }

  /** A new cluster of these voters, without addresses. */
  public static Configuration of(List<UUID> voters) {
    return new Configuration(
        voters.stream().distinct().map(id -> new Member(id, "", Member.Suffrage.VOTER)).toList(),
        0);
  }

  /** Ids of the voters, in order. */
  public List<UUID> voters() {
    return voters(members);
  }

  private static List<UUID> voters(List<Member> members) {
    List<UUID> voters = new ArrayList<>(members.size());
    for (Member each : members) {
      if (each.suffrage() == Member.Suffrage.VOTER) {
        voters.add(each.id());
      }
    }
    return List.copyOf(voters);
  }

  /** The member with the id; null if there is none. */
  public @Nullable Member find(UUID id) {
    for (Member each : members) {
      if (each.id().equals(id)) {
        return each;
      }
    }
    return null;
  }

  /** Members of this configuration that the other one lacks. */
  public List<Member> membersMissingIn(Configuration other) {
    return members.stream().filter(each -> other.find(each.id()) == null).toList();
  }

  /** A copy with this member, which replaces one with the same id. */
  public Configuration with(Member member) {
    List<Member> next = new ArrayList<>(without(member.id()).members);
    next.add(member);
    return new Configuration(next, featureLevel);
  }

  /** A copy without the member. */
  public Configuration without(UUID id) {
    return new Configuration(
        members.stream().filter(each -> !each.id().equals(id)).toList(), featureLevel);
  }

  /** A copy with another feature level. */
  public Configuration at(int level) {
    return new Configuration(members, level);
  }

  /** Encodes it, for the payload of an entry and the beginning of a snapshot. */
  public byte[] encode() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(FORMAT);
      out.writeInt(featureLevel);
      out.writeByte(members.size());
      for (Member each : members) {
        out.writeLong(each.id().getMostSignificantBits());
        out.writeLong(each.id().getLeastSignificantBits());
        out.writeByte(each.suffrage().code);
        out.writeUTF(each.address());
      }
    } catch (IOException e) {
      throw new IllegalStateException("writing to memory cannot fail", e);
    }
    return bytes.toByteArray();
  }

  /**
   * Decodes the result of {@link #encode}.
   *
   * @throws IllegalArgumentException if the bytes are no configuration, or one of a newer version
   */
  public static Configuration decode(byte[] bytes) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      int format = in.readByte();
      if (format != FORMAT) {
        throw new IllegalArgumentException("the configuration has the unknown format " + format);
      }
      int level = in.readInt();
      int count = in.readByte();
      if (count < 0 || count > MAX_MEMBERS) {
        throw new IllegalArgumentException(
            "the configuration has " + count + " members, at most " + MAX_MEMBERS + " are allowed");
      }
      List<Member> members = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        UUID id = new UUID(in.readLong(), in.readLong());
        Member.Suffrage suffrage = Member.Suffrage.of(in.readByte());
        members.add(new Member(id, in.readUTF(), suffrage));
      }
      if (in.available() > 0) {
        throw new IllegalArgumentException("bytes follow the configuration");
      }
      return new Configuration(members, level);
    } catch (IOException e) {
      throw new IllegalArgumentException("the configuration is truncated", e);
    }
  }
}
