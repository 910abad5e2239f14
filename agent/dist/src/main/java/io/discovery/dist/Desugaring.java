package io.discovery.dist;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Replaces two kinds of {@code invokedynamic} by calls of ordinary methods: switches over types,
 * and {@code equals} and {@code hashCode} of records. The JDK generates their code when they first
 * run, and an ahead-of-time cache does not keep it. That took a sixth of the CPU time of a start,
 * and delayed the first request of each kind by milliseconds.
 */
final class Desugaring implements ClassTransform {
  private static final int METHOD_FLAGS =
      ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC;

  /** A static method that takes the arguments of the call site which it replaces. */
  private record Replacement(String name, MethodTypeDesc type, Consumer<CodeBuilder> body) {}

  private final ClassDesc owner;
  private final boolean isInterface;
  private final List<Replacement> replacements = new ArrayList<>();

  private Desugaring(ClassModel model) {
    owner = model.thisClass().asSymbol();
    isInterface = model.flags().has(AccessFlag.INTERFACE);
  }

  /**
   * Returns the class with its call sites replaced; the same bytes if it has none.
   *
   * @param classFile knows the class hierarchy, which new stack maps need
   */
  static byte[] apply(ClassFile classFile, byte[] bytes) {
    ClassModel model = classFile.parse(bytes);
    return model.methods().stream().anyMatch(Desugaring::isAffected)
        ? classFile.transformClass(model, new Desugaring(model))
        : bytes;
  }

  private static boolean isAffected(MethodModel method) {
    return method.code().stream()
        .flatMap(code -> code.elementStream())
        .anyMatch(each -> each instanceof InvokeDynamicInstruction call && body(call) != null);
  }

  private static @Nullable Consumer<CodeBuilder> body(InvokeDynamicInstruction call) {
    return switch (call.bootstrapMethod().owner().descriptorString()) {
      case "Ljava/lang/runtime/SwitchBootstraps;" -> TypeSwitches.body(call);
      case "Ljava/lang/runtime/ObjectMethods;" -> RecordMethods.body(call);
      default -> null;
    };
  }

  @Override
  public void accept(ClassBuilder builder, ClassElement element) {
    if (element instanceof MethodModel method && isAffected(method)) {
      builder.transformMethod(method, MethodTransform.transformingCode(this::replace));
    } else {
      builder.with(element);
    }
  }

  private void replace(CodeBuilder code, CodeElement element) {
    if (element instanceof InvokeDynamicInstruction call) {
      Consumer<CodeBuilder> body = body(call);
      if (body != null) {
        String name = call.name().stringValue() + "$desugared$" + replacements.size();
        replacements.add(new Replacement(name, call.typeSymbol(), body));
        code.invokestatic(owner, name, call.typeSymbol(), isInterface);
        return;
      }
    }
    code.with(element);
  }

  @Override
  public void atEnd(ClassBuilder builder) {
    for (Replacement each : replacements) {
      builder.withMethodBody(each.name(), each.type(), METHOD_FLAGS, each.body());
    }
  }
}
