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
import java.util.Map;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/** Loads the simulator and the shell anew, with one source file edited by a {@link ShellBug}. */
final class PatchedShell extends ClassLoader {
  /** The packages that refer to the shell. The cores are shared, and so is their compiled code. */
  private static final Pattern OWN =
      Pattern.compile("io\\.discovery\\.(simulator|server|backend)\\..*");

  private static final Path AGENT = Path.of("..", "..");

  private final Path directory;

  /** Edits and compiles the file in an empty directory. */
  PatchedShell(ShellBug bug, Path directory) throws IOException {
    super(PatchedShell.class.getClassLoader());
    this.directory = directory;
    Path original =
        AGENT
            .resolve(Path.of(bug.file).getName(0))
            .resolve("src/main/java/io/discovery/" + bug.file + ".java");
    String text = Files.readString(original);
    for (int i = 0; i < bug.edits.size(); i += 2) {
      String old = bug.edits.get(i);
      assertTrue(
          text.contains(old) && text.indexOf(old) == text.lastIndexOf(old),
          "%s does not contain \"%s\" once; adapt ShellBug.%s".formatted(original, old, bug));
      text = text.replace(old, bug.edits.get(i + 1));
    }
    Path edited = Files.writeString(directory.resolve(original.getFileName()), text);
    ByteArrayOutputStream problems = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                problems,
                problems,
                "-proc:none",
                "-d",
                directory.toString(),
                edited.toString());
    assertEquals(0, status, problems.toString(StandardCharsets.UTF_8));
  }

  /** Like {@link SimulationRunner#search}, on the edited shell. */
  SimulationRunner.Found search(long first, int most) {
    try {
      Method search =
          loadClass(PatchedShell.class.getName())
              .getDeclaredMethod("searchHere", long.class, int.class);
      search.setAccessible(true);
      Map.Entry<?, ?> found = (Map.Entry<?, ?>) search.invoke(null, first, most);
      return new SimulationRunner.Found((Integer) found.getKey(), (String) found.getValue());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("the edited shell cannot run", e);
    }
  }

  /** Runs in the other class loader, so its result has only types of the JDK. */
  static Map.Entry<Integer, String> searchHere(long first, int most) {
    SimulationRunner.Found found = SimulationRunner.search(BugSeams.SOUND, first, most);
    return Map.entry(found.seeds(), found.how());
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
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
