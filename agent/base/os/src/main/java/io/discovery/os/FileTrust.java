package io.discovery.os;

import io.discovery.document.shell.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Determines whether users other than root and the agent's user may have written a file.
 *
 * <p>The path is followed from the root directory, symbolic link by symbolic link, and each
 * component is checked before the next one is read. So no other user can replace a checked
 * component before it is used, and a process that later opens the file by its name opens the file
 * that was checked.
 */
public final class FileTrust {
  /** Maximum number of symbolic links, as in Linux; see path_resolution(7). */
  private static final int MAX_LINKS = 40;

  /** Bits of {@code st_mode}, inode(7). */
  private static final int TYPE = 0xf000;

  private static final int LINK = 0xa000;
  private static final int DIRECTORY = 0x4000;
  private static final int STICKY = 0x200;
  private static final int GROUP_WRITE = 0x10;
  private static final int OTHERS_WRITE = 0x2;

  private static final String USER = "discovery";

  /**
   * A component of the path that other users may write.
   *
   * @param reason the component and the users that may write it
   * @param remedy the command that removes their permission
   */
  public record Violation(String reason, String remedy) {}

  private FileTrust() {}

  /** Returns null if only root and the agent's user can have written the file. Blocks shortly. */
  public static @Nullable Violation of(Path file) throws IOException {
    return of(file, new Owners(trusted(), "root or the agent's user"));
  }

  /** Returns null if only root can have written the file. Blocks shortly. */
  public static @Nullable Violation ofRoot(Path file) throws IOException {
    return of(file, new Owners(Set.of(0), "root"));
  }

  private static @Nullable Violation of(Path file, Owners trusted) throws IOException {
    Deque<Path> rest = new ArrayDeque<>();
    append(rest, file.toAbsolutePath());
    Path at = Path.of("/");
    int links = 0;
    Violation others = check(at, stat(at), trusted);
    while (others == null && !rest.isEmpty()) {
      String name = rest.removeFirst().toString();
      if (name.isEmpty() || name.equals(".")) {
        continue;
      }
      if (name.equals("..")) {
        at = at.getParent() == null ? at : at.getParent();
        continue;
      }
      Path next = at.resolve(name);
      Stat stat = stat(next);
      others = check(next, stat, trusted);
      if ((stat.mode() & TYPE) == LINK) {
        if (++links > MAX_LINKS) {
          throw new IOException("too many symbolic links in the path of " + file);
        }
        Path target = Files.readSymbolicLink(next);
        at = target.isAbsolute() ? Path.of("/") : at;
        append(rest, target);
      } else {
        at = next;
      }
    }
    return others;
  }

  private static void append(Deque<Path> rest, Path before) {
    for (int i = before.getNameCount() - 1; i >= 0; i--) {
      rest.addFirst(before.getName(i));
    }
  }

  private record Owners(Set<Integer> ids, String names) {}

  private record Stat(int uid, int mode) {}

  private static Stat stat(Path path) throws IOException {
    Map<String, Object> all =
        Files.readAttributes(path, "unix:uid,mode", LinkOption.NOFOLLOW_LINKS);
    return new Stat(
        (Integer) Objects.requireNonNull(all.get("uid")),
        (Integer) Objects.requireNonNull(all.get("mode")));
  }

  private static @Nullable Violation check(Path path, Stat stat, Owners trusted) {
    if (!trusted.ids().contains(stat.uid())) {
      return new Violation(
          path + " is owned by uid " + stat.uid() + ", not by " + trusted.names(),
          ShellWords.of("chown", "root", path.toString()));
    }
    boolean link = (stat.mode() & TYPE) == LINK;
    boolean sticky = (stat.mode() & TYPE) == DIRECTORY && (stat.mode() & STICKY) != 0;
    if (link || sticky || (stat.mode() & (GROUP_WRITE | OTHERS_WRITE)) == 0) {
      return null;
    }
    String writers = (stat.mode() & OTHERS_WRITE) != 0 ? "everybody" : "its group";
    return new Violation(
        path + " is writable by " + writers, ShellWords.of("chmod", "go-w", path.toString()));
  }

  /**
   * Returns root, the user of this process and, if this process runs as root, the owner of the
   * agent's usual data directory.
   */
  private static Set<Integer> trusted() throws IOException {
    Set<Integer> trusted = new HashSet<>();
    trusted.add(0);
    int own = (Integer) Files.getAttribute(Path.of("/proc/self"), "unix:uid");
    trusted.add(own);
    Path home = Path.of("/var/lib", USER);
    if (own == 0 && Files.isDirectory(home)) {
      trusted.add((Integer) Files.getAttribute(home, "unix:uid"));
    }
    return trusted;
  }
}
