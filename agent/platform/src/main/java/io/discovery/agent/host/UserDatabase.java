package io.discovery.agent.host;

import java.lang.foreign.AddressLayout;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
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

  private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT;
  private static final AddressLayout POINTER = ValueLayout.ADDRESS;
  private static final MethodHandle GETPWUID =
      CLibrary.function("getpwuid", FunctionDescriptor.of(POINTER, INT));
  private static final MethodHandle GETPWNAM =
      CLibrary.function("getpwnam", FunctionDescriptor.of(POINTER, POINTER));
  private static final MethodHandle GETGROUPLIST =
      CLibrary.function("getgrouplist", FunctionDescriptor.of(INT, POINTER, INT, POINTER, POINTER));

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
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment entry =
          (MemorySegment) GETPWUID.invokeExact(arena.allocate(CLibrary.STATE), (int) id);
      return entry.address() == 0 ? new User(id, Long.toString(id), Set.of()) : read(entry, arena);
    } catch (Throwable e) {
      throw CLibrary.unexpected(e);
    }
  }

  /** Returns the user with that name, or with that id as text; null if there is none. */
  public static synchronized @Nullable User byName(String name) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment entry =
          (MemorySegment)
              GETPWNAM.invokeExact(arena.allocate(CLibrary.STATE), arena.allocateFrom(name));
      if (entry.address() != 0) {
        return read(entry, arena);
      }
    } catch (Throwable e) {
      throw CLibrary.unexpected(e);
    }
    return name.matches("[0-9]{1,9}") ? byId(Long.parseLong(name)) : null;
  }

  @SuppressWarnings("restricted") // the launcher enables native access
  private static User read(MemorySegment pointer, Arena arena) throws Throwable {
    MemorySegment entry = pointer.reinterpret(ENTRY_BYTES);
    String name = entry.get(POINTER, 0).reinterpret(Integer.MAX_VALUE).getString(0);
    long id = Integer.toUnsignedLong(entry.get(INT, UID_AT));
    MemorySegment list = arena.allocate(INT, MAX_GROUPS);
    // Entries that the call does not fill must not count as group 0.
    list.fill((byte) -1);
    MemorySegment count = arena.allocateFrom(INT, MAX_GROUPS);
    int _ =
        (int)
            GETGROUPLIST.invokeExact(
                arena.allocate(CLibrary.STATE),
                arena.allocateFrom(name),
                entry.get(INT, GID_AT),
                list,
                count);
    Set<Integer> groups = new HashSet<>();
    for (int i = 0; i < Math.min(MAX_GROUPS, count.get(INT, 0)); i++) {
      groups.add(list.getAtIndex(INT, i));
    }
    return new User(id, name, Set.copyOf(groups));
  }
}
