package io.discovery.dist;

import static java.lang.constant.ConstantDescs.CD_Double;
import static java.lang.constant.ConstantDescs.CD_Float;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_int;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Generates {@code equals} and {@code hashCode} of a record, with the same results as {@link
 * java.lang.runtime.ObjectMethods}.
 */
final class RecordMethods {
  private static final ClassDesc OBJECTS = ClassDesc.of("java.util.Objects");

  /** The getters follow the class and the names of the components. */
  private static final int FIRST_GETTER = 2;

  private static final int HASH_FACTOR = 31;

  /** The parameters. */
  private static final int THIS = 0;

  private static final int OTHER = 1;

  private record Component(String name, ClassDesc type) {}

  private final ClassDesc owner;
  private final List<Component> components;

  private RecordMethods(InvokeDynamicInstruction call) {
    owner = call.typeSymbol().parameterType(THIS);
    components =
        call.bootstrapArgs().stream()
            .skip(FIRST_GETTER)
            .map(DirectMethodHandleDesc.class::cast)
            .map(field -> new Component(field.methodName(), field.invocationType().returnType()))
            .toList();
  }

  /** Returns null for {@code toString}, which the agent rarely calls. */
  static @Nullable Consumer<CodeBuilder> body(InvokeDynamicInstruction call) {
    return switch (call.name().stringValue()) {
      case "equals" -> new RecordMethods(call)::writeEquals;
      case "hashCode" -> new RecordMethods(call)::writeHashCode;
      default -> null;
    };
  }

  private void writeEquals(CodeBuilder code) {
    Label equal = code.newLabel();
    Label different = code.newLabel();
    code.aload(THIS).aload(OTHER).if_acmpeq(equal);
    code.aload(OTHER).instanceOf(owner).ifeq(different);
    // In the JDK's order, so that a comparison costs the same as in the tests of the modules.
    for (Component each : components.reversed()) {
      code.aload(THIS).getfield(owner, each.name(), each.type());
      code.aload(OTHER).checkcast(owner).getfield(owner, each.name(), each.type());
      jumpIfDifferent(code, each.type(), different);
    }
    code.labelBinding(equal).iconst_1().ireturn();
    code.labelBinding(different).iconst_0().ireturn();
  }

  private static void jumpIfDifferent(CodeBuilder code, ClassDesc type, Label target) {
    MethodTypeDesc compare = MethodTypeDesc.of(CD_int, type, type);
    switch (TypeKind.from(type)) {
      case REFERENCE ->
          code.invokestatic(OBJECTS, "equals", MethodTypeDesc.of(CD_boolean, CD_Object, CD_Object))
              .ifeq(target);
      case FLOAT -> code.invokestatic(CD_Float, "compare", compare).ifne(target);
      case DOUBLE -> code.invokestatic(CD_Double, "compare", compare).ifne(target);
      case LONG -> code.lcmp().ifne(target);
      default -> code.if_icmpne(target);
    }
  }

  private void writeHashCode(CodeBuilder code) {
    code.iconst_0();
    for (Component each : components) {
      ClassDesc parameter = each.type().isPrimitive() ? each.type() : CD_Object;
      code.loadConstant(HASH_FACTOR).imul();
      code.aload(THIS).getfield(owner, each.name(), each.type());
      code.invokestatic(hasher(each.type()), "hashCode", MethodTypeDesc.of(CD_int, parameter));
      code.iadd();
    }
    code.ireturn();
  }

  /** The class whose static method {@code hashCode} takes a value of this type. */
  private static ClassDesc hasher(ClassDesc type) {
    return switch (TypeKind.from(type)) {
      case BOOLEAN -> ConstantDescs.CD_Boolean;
      case BYTE -> ConstantDescs.CD_Byte;
      case CHAR -> ConstantDescs.CD_Character;
      case SHORT -> ConstantDescs.CD_Short;
      case INT -> ConstantDescs.CD_Integer;
      case LONG -> ConstantDescs.CD_Long;
      case FLOAT -> CD_Float;
      case DOUBLE -> CD_Double;
      case REFERENCE, VOID -> OBJECTS;
    };
  }
}
