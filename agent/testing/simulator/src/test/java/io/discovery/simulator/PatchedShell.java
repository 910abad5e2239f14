package io.discovery.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/**
 * Loads the simulator and the shell anew, with the edits of every {@link ShellBug}. One copy serves
 * all bugs, because the JVM interprets and compiles each copy again, which takes longer than the
 * runs.
 */
final class PatchedShell extends ClassLoader {
  /** The packages that refer to the shell. The others are shared, and so is their compiled code. */
  private static final Pattern OWN =
      Pattern.compile("io\\.discovery\\.(simulator(?!\\.(disk|world)\\.)|server|backend)\\..*");

  private static final Path AGENT = Path.of("..", "..");

  private final Path directory;

  /** Edits and compiles the files in an empty directory. */
  PatchedShell(Path directory) throws IOException {
    super(PatchedShell.class.getClassLoader());
    this.directory = directory;
    Set<String> arguments = new LinkedHashSet<>(List.of("-proc:none", "-d", directory.toString()));
    for (ShellBug bug : ShellBug.values()) {
      arguments.add(edit(bug).toString());
    }
    ByteArrayOutputStream problems = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, problems, problems, arguments.toArray(String[]::new));
    assertEquals(0, status, problems.toString(StandardCharsets.UTF_8));
  }

  private Path edit(ShellBug bug) throws IOException {
    Path original =
        AGENT
            .resolve(Path.of(bug.file).getName(0))
            .resolve("src/main/java/io/discovery/" + bug.file + ".java");
    Path edited = directory.resolve(original.getFileName());
    String text = Files.readString(Files.exists(edited) ? edited : original);
    String planted = "%s.%s.isPlanted()".formatted(ShellBug.class.getName(), bug.name());
    for (int i = 0; i < bug.edits.size(); i += 2) {
      String old = bug.edits.get(i);
      assertTrue(
          text.contains(old) && text.indexOf(old) == text.lastIndexOf(old),
          "%s does not contain \"%s\" once; adapt ShellBug.%s".formatted(original, old, bug));
      text = text.replace(old, bug.edits.get(i + 1).replace("BUG", planted));
    }
    return Files.writeString(edited, text);
  }

  /**
   * Like {@link BugSearch#search}, on the edited shell.
   *
   * @param planted false for the same runs without the bug
   */
  BugSearch.Found search(ShellBug bug, boolean planted, long first, int most) {
    try {
      Method search =
          loadClass(PatchedShell.class.getName())
              .getDeclaredMethod("searchHere", String.class, boolean.class, long.class, int.class);
      search.setAccessible(true);
      Map.Entry<?, ?> found =
          (Map.Entry<?, ?>) search.invoke(null, bug.name(), planted, first, most);
      return new BugSearch.Found((Integer) found.getKey(), (String) found.getValue());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("the edited shell cannot run", e);
    }
  }

  /** Runs in the other class loader, so its arguments and its result have only types of the JDK. */
  static Map.Entry<Integer, String> searchHere(String name, boolean planted, long first, int most) {
    ShellBug bug = ShellBug.valueOf(name);
    if (planted) {
      ShellBug.PLANTED.set(bug);
    }
    try {
      BugSearch.Found found =
          BugSearch.search(BugSeams.SOUND, ProvokingFaults.of(bug), first, most);
      return Map.entry(found.runs(), found.how());
    } finally {
      ShellBug.PLANTED.remove();
    }
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    if (!OWN.matcher(name).matches()) {
      return super.loadClass(name, resolve);
    }
    Class<?> loaded = findLoadedClass(name);
    if (loaded != null) {
      return loaded;
    }
    String file = name.replace('.', '/') + ".class";
    Path edited = directory.resolve(file);
    try (InputStream in =
        Files.exists(edited) ? Files.newInputStream(edited) : getResourceAsStream(file)) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] bytes = in.readAllBytes();
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }
}
