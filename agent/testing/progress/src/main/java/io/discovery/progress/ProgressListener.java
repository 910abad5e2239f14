package io.discovery.progress;

import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Writes a line for each finished test class, and for each test that fails or is skipped, to the
 * file {@code -Dtest.progress}. Each begins with {@code passed}, {@code failed}, {@code FAILED} or
 * {@code SKIPPED}; the lines of a reason are indented. The line of a class has its time and the
 * number of its tests that passed. Thread-safe.
 */
public final class ProgressListener implements TestExecutionListener {
  /** Of a failure's message. The log of the module has all of it. */
  private static final int MAX_LINES = 12;

  private static final int MAX_LINE_LENGTH = 400;
  private static final double NANOS_PER_SECOND = 1e9;

  private final PrintStream out;
  private final LongSupplier nanoTime;
  private final Map<String, Long> startOfClass = new HashMap<>();
  private final Map<String, Integer> passedInClass = new HashMap<>();
  private final Set<String> failedClasses = new HashSet<>();

  /** For JUnit's service loader. */
  public ProgressListener() {
    this(open(System.getProperty("test.progress")), System::nanoTime);
  }

  ProgressListener(OutputStream out, LongSupplier nanoTime) {
    this.out = new PrintStream(out, true, StandardCharsets.UTF_8);
    this.nanoTime = nanoTime;
  }

  private static OutputStream open(@Nullable String file) {
    try {
      return file == null ? OutputStream.nullOutputStream() : new FileOutputStream(file, true);
    } catch (FileNotFoundException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public synchronized void executionStarted(TestIdentifier test) {
    if (isClass(test)) {
      startOfClass.put(className(test), nanoTime.getAsLong());
    }
  }

  @Override
  public synchronized void executionSkipped(TestIdentifier test, String reason) {
    print("SKIPPED", test, reason);
  }

  @Override
  public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
    String name = className(test);
    switch (result.getStatus()) {
      case SUCCESSFUL -> passedInClass.merge(name, test.isTest() ? 1 : 0, Integer::sum);
      case ABORTED -> print("SKIPPED", test, reason(result, name));
      case FAILED -> {
        failedClasses.add(name);
        print("FAILED", test, reason(result, name));
      }
    }
    Long start = isClass(test) ? startOfClass.remove(name) : null;
    if (start != null) {
      double seconds = (nanoTime.getAsLong() - start) / NANOS_PER_SECOND;
      String word = failedClasses.contains(name) ? "failed" : "passed";
      int passed = passedInClass.getOrDefault(name, 0);
      out.print(
          String.format(Locale.ROOT, "%s %6.1f s %5d  %s%n", word, seconds, passed, asPath(name)));
    }
  }

  private void print(String word, TestIdentifier test, String reason) {
    StringBuilder text = new StringBuilder(word + " " + asPath(className(test)));
    if (test.getSource().orElse(null) instanceof MethodSource method) {
      text.append('#').append(method.getMethodName());
    }
    for (String line : reason.lines().limit(MAX_LINES).toList()) {
      text.append("\n    ").append(line, 0, Math.min(line.length(), MAX_LINE_LENGTH));
    }
    out.print(text.append('\n'));
  }

  /** The line in the test, and the message. */
  private static String reason(TestExecutionResult result, String className) {
    Throwable thrown = result.getThrowable().orElse(null);
    if (thrown == null) {
      return "";
    }
    for (StackTraceElement frame : thrown.getStackTrace()) {
      if (frame.getClassName().equals(className)) {
        return frame.getFileName() + ":" + frame.getLineNumber() + ": " + thrown;
      }
    }
    return thrown.toString();
  }

  private static boolean isClass(TestIdentifier test) {
    return test.getUniqueIdObject().getLastSegment().getType().equals("class");
  }

  private static String className(TestIdentifier test) {
    return test.getUniqueIdObject().getSegments().stream()
        .filter(segment -> segment.getType().equals("class"))
        .map(UniqueId.Segment::getValue)
        .findFirst()
        .orElse(test.getDisplayName());
  }

  /** The form that {@code ./test NAME} takes. */
  private static String asPath(String className) {
    return className.replaceFirst("^io\\.discovery\\.", "").replace('.', '/');
  }
}
