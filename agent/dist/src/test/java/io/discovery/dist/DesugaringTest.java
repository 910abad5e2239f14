package io.discovery.dist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Desugared classes give the same results as the JDK's own code for the original ones. */
class DesugaringTest {
  /** Has every kind of call site, and returns all their results. */
  public static final class Sample implements Supplier<List<Object>> {
    enum Colour {
      RED,
      BLUE
    }

    record Empty() {}

    record Pair(@Nullable Object first, @Nullable Object second) {}

    record All(
        boolean z, byte b, char c, short s, int i, long l, float f, double d, @Nullable String t) {}

    interface Classifier {
      static String classify(@Nullable Object value) {
        return switch (value) {
          case null -> "null";
          case String text when text.isEmpty() -> "empty";
          case Integer number when number < 0 -> "negative";
          case String _, Integer _ -> "plain";
          case int[] _ -> "array";
          case Pair(String _, Pair(Integer _, _)) -> "nested";
          case Pair(_, Integer _) -> "pair with a number";
          case Record _ -> "record";
          default -> "other";
        };
      }
    }

    static String withConstants(Object value) {
      return switch (value) {
        case Colour.RED -> "red";
        case Colour _ -> "colour";
        default -> "other";
      };
    }

    @Override
    public List<Object> get() {
      List<Object> values = new ArrayList<>(List.of("", "text", -1, 1, 2.5, new Empty()));
      values.addAll(List.of(new Empty(), new Pair("a", new Pair(1, null)), new Pair(null, 1)));
      values.addAll(List.of(new Pair("a", new Pair("b", 1)), new Pair(null, 1)));
      Random random = new Random(1);
      for (int i = 0; i < 200; i++) {
        values.add(mostlyEqual(random));
      }
      List<Object> results = new ArrayList<>();
      for (Object each : values) {
        results.addAll(List.of(each.toString(), each.hashCode(), Classifier.classify(each)));
        values.forEach(other -> results.add(each.equals(other)));
        results.add(Objects.equals(each, null));
      }
      for (Object each : Arrays.asList(null, new int[0], Colour.RED, Colour.BLUE)) {
        results.add(Classifier.classify(each));
        results.add(each == null ? "" : withConstants(each));
      }
      return results;
    }

    /** Two of these often differ in one component only, or in none. */
    private static All mostlyEqual(Random random) {
      int changed = random.nextInt(12);
      return new All(
          changed == 0,
          (byte) (changed == 1 ? -1 : 1),
          changed == 2 ? Character.MAX_VALUE : 'a',
          (short) (changed == 3 ? -1 : 1),
          changed == 4 ? Integer.MIN_VALUE : 1,
          changed == 5 ? 1L << 40 : 0,
          changed == 6 ? Float.NaN : changed == 7 ? -0f : 0f,
          changed == 8 ? Double.NaN : changed == 9 ? -0d : 0d,
          changed == 10 ? null : "text");
    }
  }

  /** Defines this test's classes again, desugared. */
  private static final class DesugaringLoader extends ClassLoader {
    DesugaringLoader() {
      super(DesugaringTest.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      Class<?> loaded = findLoadedClass(name);
      if (loaded != null || !name.startsWith(DesugaringTest.class.getName())) {
        return loaded == null ? super.loadClass(name, resolve) : loaded;
      }
      try {
        byte[] bytes = Desugaring.apply(ClassFile.of(), bytes(name));
        return defineClass(name, bytes, 0, bytes.length);
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
  }

  @Test
  void allResultsAreTheSame() throws ReflectiveOperationException {
    Class<?> desugared = new DesugaringLoader().loadClass(Sample.class.getName());
    assertNotSame(Sample.class, desugared);
    Supplier<?> sample = (Supplier<?>) desugared.getConstructor().newInstance();
    assertEquals(new Sample().get(), sample.get());
  }

  @Test
  void onlyToStringAndSwitchesOverConstantsRemain() throws IOException {
    assertEquals(List.of("toString"), remainingCallSites(Sample.All.class));
    assertEquals(List.of(), remainingCallSites(Sample.Classifier.class));
    assertEquals(List.of("typeSwitch"), remainingCallSites(Sample.class));
  }

  @Test
  void otherClassesAreUnchanged() throws IOException {
    byte[] bytes = bytes(Sample.Colour.class.getName());
    assertSame(bytes, Desugaring.apply(ClassFile.of(), bytes));
  }

  /** The names of the call sites that the JDK links at run time, without those of lambdas. */
  private static List<String> remainingCallSites(Class<?> type) throws IOException {
    byte[] desugared = Desugaring.apply(ClassFile.of(), bytes(type.getName()));
    return ClassFile.of().parse(desugared).methods().stream()
        .flatMap(method -> method.code().stream())
        .flatMap(code -> code.elementStream())
        .filter(InvokeDynamicInstruction.class::isInstance)
        .map(InvokeDynamicInstruction.class::cast)
        .filter(call -> call.bootstrapMethod().owner().packageName().equals("java.lang.runtime"))
        .map(call -> call.name().stringValue())
        .toList();
  }

  private static byte[] bytes(String name) throws IOException {
    String resource = "/" + name.replace('.', '/') + ".class";
    try (InputStream in = DesugaringTest.class.getResourceAsStream(resource)) {
      return Objects.requireNonNull(in, resource).readAllBytes();
    }
  }
}
