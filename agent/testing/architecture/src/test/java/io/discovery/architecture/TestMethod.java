package io.discovery.architecture;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.lang.model.element.Modifier;

/**
 * A test as its source declares it. A nested class counts as one test.
 *
 * @param tags its own and those of its class
 */
record TestMethod(String file, String name, Set<String> tags) {
  private static final String TESTS = "/src/test/java/";
  private static final Set<String> ANNOTATIONS =
      Set.of("Test", "ParameterizedTest", "RepeatedTest", "TestFactory", "OnEachPuppet", "Nested");

  /** Those of all modules but the benchmarks. */
  static List<TestMethod> all() {
    List<Path> files =
        Project.sources().stream()
            .filter(file -> file.toString().contains(TESTS) && !file.startsWith("bench"))
            .toList();
    List<TestMethod> found = new ArrayList<>();
    for (CompilationUnitTree unit : Parsed.of(files).units()) {
      for (Tree each : unit.getTypeDecls()) {
        if (each instanceof ClassTree type
            && !type.getModifiers().getFlags().contains(Modifier.ABSTRACT)) {
          found.addAll(of(Parsed.name(unit), type));
        }
      }
    }
    return found;
  }

  private static List<TestMethod> of(String file, ClassTree type) {
    List<TestMethod> found = new ArrayList<>();
    for (Tree member : type.getMembers()) {
      if (member instanceof MethodTree method && isTest(method.getModifiers())) {
        Set<String> tags = tagsOf(type.getModifiers(), method.getModifiers());
        found.add(new TestMethod(file, method.getName().toString(), tags));
      } else if (member instanceof ClassTree nested && isTest(nested.getModifiers())) {
        Set<String> tags = tagsOf(type.getModifiers(), nested.getModifiers());
        found.add(new TestMethod(file, nested.getSimpleName().toString(), tags));
      }
    }
    if (found.isEmpty()
        && file.endsWith("/" + type.getSimpleName() + ".java")
        && file.endsWith("Test.java")) {
      found.add(new TestMethod(file, "inherited tests", tagsOf(type.getModifiers())));
    }
    return found;
  }

  private static boolean isTest(ModifiersTree modifiers) {
    return modifiers.getAnnotations().stream()
        .anyMatch(each -> ANNOTATIONS.contains(each.getAnnotationType().toString()));
  }

  private static Set<String> tagsOf(ModifiersTree... all) {
    Set<String> tags = new HashSet<>();
    for (ModifiersTree modifiers : all) {
      for (AnnotationTree each : modifiers.getAnnotations()) {
        if (each.toString().contains("OnEachPuppet")) {
          tags.add("each-puppet");
        } else if (each.getAnnotationType().toString().equals("Tag")) {
          tags.add(each.getArguments().getFirst().toString().replace("\"", ""));
        }
      }
    }
    return tags;
  }

  /** Whether {@code ./test NAME} runs it. */
  boolean hasName(String wanted) {
    String[] parts = wanted.split("#", 2);
    return file.endsWith("/" + parts[0] + ".java") && (parts.length == 1 || parts[1].equals(name));
  }
}
