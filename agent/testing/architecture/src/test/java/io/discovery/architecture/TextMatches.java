package io.discovery.architecture;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ConstantCaseLabelTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreeScanner;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds code that compares a string with a phrase, or a message with a word or with the punctuation
 * of a sentence. It has no type information, so it knows a message by the name of its variable or
 * accessor.
 */
final class TextMatches extends TreeScanner<@Nullable Void, String> {
  private static final Pattern COMPARISON =
      Pattern.compile(
          "contains|(starts|ends)With|equals(IgnoreCase)?|(i|lastI)ndexOf|matches|compile|split");
  private static final Pattern PHRASE = Pattern.compile("[A-Za-z]{2}:? [a-z]|[a-z]{3} $");
  private static final Pattern PUNCTUATION = Pattern.compile("^[;:,] $|^\\[ ");
  private static final Pattern WORD = Pattern.compile("(?<![.\\w])[A-Za-z]{3}");
  private static final Pattern MESSAGE =
      Pattern.compile(
          "\\b(getMessage|responseText|why|reason|remedy|refusal|output|summary)\\b|\\b(problem|message)($|\\(|\\.(to|strip))");

  /**
   * @param type the name of the file, without its suffix
   * @param member the method or field
   */
  record Match(String type, String member, String code) {}

  /** The values of constants, by {@code Type.NAME}. */
  private final Map<String, Tree> constants = new HashMap<>();

  private final List<Match> found = new ArrayList<>();
  private String type = "";

  private TextMatches() {}

  static List<Match> in(Parsed parsed) {
    TextMatches scanner = new TextMatches();
    // The first pass only collects the constants.
    for (int pass = 0; pass < 2; pass++) {
      scanner.found.clear();
      for (CompilationUnitTree unit : parsed.units()) {
        scanner.type = Path.of(Parsed.name(unit)).getFileName().toString().replace(".java", "");
        scanner.scan(unit, "");
      }
    }
    return scanner.found;
  }

  @Override
  public @Nullable Void visitMethod(MethodTree method, String member) {
    return super.visitMethod(method, method.getName().toString());
  }

  @Override
  public @Nullable Void visitVariable(VariableTree variable, String member) {
    if (variable.getName().toString().matches("[A-Z_\\d]+") && variable.getInitializer() != null) {
      constants.put(type + "." + variable.getName(), variable.getInitializer());
    }
    return super.visitVariable(variable, member.isEmpty() ? variable.getName().toString() : member);
  }

  @Override
  public @Nullable Void visitConstantCaseLabel(ConstantCaseLabelTree label, String member) {
    if (label.getConstantExpression() instanceof LiteralTree text && has(PHRASE, text)) {
      found.add(new Match(type, member, "case " + text));
    }
    return null;
  }

  @Override
  public @Nullable Void visitMethodInvocation(MethodInvocationTree call, String member) {
    if (call.getMethodSelect() instanceof MemberSelectTree method
        && COMPARISON.matcher(method.getIdentifier()).matches()
        && !call.getArguments().isEmpty()) {
      Tree receiver = method.getExpression();
      Tree argument = call.getArguments().getFirst();
      if (compares(receiver, argument)
          || (method.getIdentifier().contentEquals("equals") && compares(argument, receiver))) {
        found.add(new Match(type, member, call.toString()));
      }
    }
    return super.visitMethodInvocation(call, member);
  }

  private boolean compares(Tree subject, Tree expected) {
    return has(PHRASE, expected)
        || text(expected, type).equals("; ")
        || ((has(WORD, expected) || has(PUNCTUATION, expected))
            && MESSAGE.matcher(subject.toString()).find());
  }

  private boolean has(Pattern words, Tree expression) {
    return words.matcher(text(expression, type)).find();
  }

  /** The constant parts of an expression in that type. */
  private String text(@Nullable Tree expression, String in) {
    return switch (expression) {
      case LiteralTree literal -> literal.getValue() instanceof String value ? value : "";
      case BinaryTree sum -> text(sum.getLeftOperand(), in) + text(sum.getRightOperand(), in);
      case IdentifierTree name -> text(constants.get(in + "." + name), in);
      case MemberSelectTree name ->
          text(constants.get(name.toString()), name.getExpression().toString());
      case null, default -> "";
    };
  }
}
