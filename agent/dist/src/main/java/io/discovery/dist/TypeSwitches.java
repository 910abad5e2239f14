package io.discovery.dist;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Generates the code that {@link java.lang.runtime.SwitchBootstraps#typeSwitch} specifies. */
final class TypeSwitches {
  /** The parameters: the value, and the index of the first case that may match. */
  private static final int VALUE = 0;

  private static final int RESTART = 1;

  private TypeSwitches() {}

  /** Returns null unless the call site is a switch whose labels are all reference types. */
  static @Nullable Consumer<CodeBuilder> body(InvokeDynamicInstruction call) {
    if (!call.bootstrapMethod().methodName().equals("typeSwitch")
        || call.typeSymbol().parameterType(VALUE).isPrimitive()) {
      return null;
    }
    List<ClassDesc> types = new ArrayList<>();
    for (ConstantDesc label : call.bootstrapArgs()) {
      if (!(label instanceof ClassDesc type) || type.isPrimitive()) {
        return null;
      }
      types.add(type);
    }
    return code -> returnIndexOfFirstMatch(code, types);
  }

  private static void returnIndexOfFirstMatch(CodeBuilder code, List<ClassDesc> types) {
    Label notNull = code.newLabel();
    code.aload(VALUE).ifnonnull(notNull).iconst_m1().ireturn().labelBinding(notNull);
    for (int index = 0; index < types.size(); index++) {
      Label next = code.newLabel();
      code.iload(RESTART).loadConstant(index).if_icmpgt(next);
      code.aload(VALUE).instanceOf(types.get(index)).ifeq(next);
      code.loadConstant(index).ireturn().labelBinding(next);
    }
    code.loadConstant(types.size()).ireturn();
  }
}
