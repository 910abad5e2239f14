package io.discovery.os;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Looks up users and their groups through the C library, which also knows those of LDAP. A look-up
 * may block. Any thread.
 */
public final class UserDatabase {
  // Offsets in struct passwd, and the size of the part that is read.
  private static final int UID_AT = 16;
  private static final int GID_AT = 20;
  private static final int ENTRY_BYTES = 24;

  /** Groups of a user that are read; further ones are ignored. */
  private static final int MAX_GROUPS = 4_096;

  private static final CFunction GETPWUID = new CFunction("getpwuid");
  private static final CFunction GETPWNAM = new CFunction("getpwnam");
  private static final CFunction GETGROUPLIST = new CFunction("getgrouplist");

  private UserDatabase() {}

  /**
   * A user.
   *
   * @param name the id as text if the user has no entry
   * @param groups ids of all its groups
   */
  public record User(long id, String name, Set<Integer> groups) {}

  /** Returns the user with that id. */
  public static synchronized User byId(long id) {
    long entry = GETPWUID.callLong(id);
    return entry == 0 ? new User(id, Long.toString(id), Set.of()) : read(entry);
  }

  /** Returns the user with that name, or with that id as text; null if there is none. */
  public static synchronized @Nullable User byName(String name) {
    try (Arena arena = Arena.ofConfined()) {
      long entry = GETPWNAM.callLong(arena.allocateFrom(name).address());
      if (entry != 0) {
        return read(entry);
      }
    }
    return name.matches("[0-9]{1,9}") ? byId(Long.parseLong(name)) : null;
  }

  @SuppressWarnings("restricted") // the launcher enables native access
  private static User read(long pointer) {
    ByteBuffer entry = CFunction.fields(MemorySegment.ofAddress(pointer).reinterpret(ENTRY_BYTES));
    String name =
        MemorySegment.ofAddress(entry.getLong(0)).reinterpret(Integer.MAX_VALUE).getString(0);
    long id = Integer.toUnsignedLong(entry.getInt(UID_AT));
    return new User(id, name, groups(name, entry.getInt(GID_AT)));
  }

  private static Set<Integer> groups(String user, int primary) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment list = arena.allocate((long) MAX_GROUPS * Integer.BYTES, Integer.BYTES);
      // Entries that the call does not fill must not count as group 0.
      list.fill((byte) -1);
      MemorySegment count = arena.allocate(Integer.BYTES, Integer.BYTES);
      CFunction.fields(count).putInt(MAX_GROUPS);
      GETGROUPLIST.call(
          arena.allocateFrom(user).address(), primary, list.address(), count.address());
      ByteBuffer ids = CFunction.fields(list);
      Set<Integer> groups = new HashSet<>();
      for (int left = Math.min(MAX_GROUPS, CFunction.fields(count).getInt()); left > 0; left--) {
        groups.add(ids.getInt());
      }
      return Set.copyOf(groups);
    }
  }
}
