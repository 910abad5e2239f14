package io.discovery.acceptance;

import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

/** Lets a step run only after the {@link Prerequisite}s before it. Each class has its own. */
final class PrerequisiteExtension
    implements ExecutionCondition, BeforeEachCallback, AfterEachCallback {
  private final Set<Method> started = new HashSet<>();
  private @Nullable Method failed;

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    return failed == null
        ? ConditionEvaluationResult.enabled("no prerequisite has failed")
        : ConditionEvaluationResult.disabled(
            "needs " + failed.getName() + ", which has not passed");
  }

  /** Runs the prerequisites that a selection of tests has left out. */
  @Override
  public void beforeEach(ExtensionContext context) {
    Method step = context.getRequiredTestMethod();
    for (Method each : prerequisites(context.getRequiredTestClass())) {
      if (order(each) < order(step) && started.add(each)) {
        // Stays set if the call throws.
        failed = each;
        context.getExecutableInvoker().invoke(each, context.getRequiredTestInstance());
        failed = null;
      }
    }
    started.add(step);
  }

  @Override
  public void afterEach(ExtensionContext context) {
    Method step = context.getRequiredTestMethod();
    if (failed == null
        && context.getExecutionException().isPresent()
        && step.isAnnotationPresent(Prerequisite.class)) {
      failed = step;
    }
  }

  private static List<Method> prerequisites(Class<?> scenario) {
    return AnnotationSupport.findAnnotatedMethods(
            scenario, Prerequisite.class, HierarchyTraversalMode.TOP_DOWN)
        .stream()
        .sorted(Comparator.comparingInt(PrerequisiteExtension::order))
        .toList();
  }

  private static int order(Method step) {
    return AnnotationSupport.findAnnotation(step, Order.class)
        .map(Order::value)
        .orElse(Order.DEFAULT);
  }
}
