package io.discovery.acceptance;

import java.util.Comparator;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;
import org.junit.jupiter.api.Tag;

/**
 * Starts the longest classes first, so that none of them is left to run alone at the end. One
 * thread begins at the end of the order, where the upgrades from released versions are.
 */
public final class ContainersFirst implements ClassOrderer {
  @Override
  public void orderClasses(ClassOrdererContext context) {
    context
        .getClassDescriptors()
        .sort(
            Comparator.comparing((ClassDescriptor each) -> !hasTag(each, "container"))
                .thenComparing(each -> hasTag(each, "released-builds"))
                .thenComparing(each -> each.getTestClass().getName()));
  }

  private static boolean hasTag(ClassDescriptor tests, String name) {
    return tests.findRepeatableAnnotations(Tag.class).stream()
        .anyMatch(tag -> tag.value().equals(name));
  }
}
