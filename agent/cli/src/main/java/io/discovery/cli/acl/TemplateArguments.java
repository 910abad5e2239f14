package io.discovery.cli.acl;

import io.discovery.api.model.AclJson.TemplatedPolicy;
import io.discovery.command.ApiException;
import io.discovery.document.DocumentException;
import io.discovery.document.Fields;
import io.discovery.document.HclDocument;
import io.discovery.document.Problems;
import io.discovery.document.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads templated policies from options and files. The servers check names and variables. */
final class TemplateArguments {
  private static final String KEY = "TemplatedPolicy";

  private TemplateArguments() {}

  /**
   * The templated policies of a pair of options.
   *
   * @param variables of the template that {@code name} selects, each as NAME:VALUE
   */
  static List<TemplatedPolicy> read(
      @Nullable String name, List<String> variables, @Nullable String file) {
    List<TemplatedPolicy> all = new ArrayList<>();
    if (name != null) {
      all.add(new TemplatedPolicy(name, variables(variables), List.of()));
    }
    if (file != null) {
      all.addAll(file(file));
    }
    return all;
  }

  private static Map<String, String> variables(List<String> words) {
    Map<String, String> variables = new LinkedHashMap<>();
    for (String word : words) {
      String[] parts = word.split(":", -1);
      if (parts.length != 2 || variables.put(parts[0], parts[1]) != null) {
        throw new ApiException(
            "-var "
                + word
                + " is invalid; write it with a colon, such as name:web, and set each variable only"
                + " once.");
      }
    }
    return variables;
  }

  private static List<TemplatedPolicy> file(String file) {
    Problems problems = new Problems(file);
    List<TemplatedPolicy> all = new ArrayList<>();
    try {
      byte[] text = AclCommand.text("@" + file).getBytes(StandardCharsets.UTF_8);
      Fields top = Fields.of(HclDocument.readObject(file, text), problems);
      for (Value.Obj templates : blocks(top.raw(KEY), top)) {
        for (var template : templates.members().entrySet()) {
          for (Value.Obj block : blocks(template.getValue().value(), top)) {
            Fields variables = Fields.of(block, KEY, problems);
            all.add(TemplatedPolicy.of(template.getKey(), variables.text("Name", ""), List.of()));
            variables.finish();
          }
        }
      }
      top.finish();
    } catch (DocumentException e) {
      throw new ApiException(e.problem().toString());
    }
    if (!problems.none()) {
      throw new ApiException(problems.all().getFirst().toString());
    }
    return all;
  }

  /** One object, or a list of them. */
  private static List<Value.Obj> blocks(@Nullable Value value, Fields top) {
    return switch (value) {
      case null -> List.of();
      case Value.Obj block -> List.of(block);
      case Value.Arr list ->
          list.items().stream().flatMap(each -> blocks(each, top).stream()).toList();
      case Value _ -> {
        top.refuse(
            KEY,
            "needs a template and its variables",
            "write TemplatedPolicy \"builtin/service\" { Name = \"web\" }");
        yield List.of();
      }
    };
  }
}
