package io.discovery.cli.acl;

import io.discovery.api.model.AclJson.TemplatedPolicy;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that change the templated policies of a token or a role. */
final class TemplateUpdateOptions {
  @Option(
      names = "-append-templated-policy",
      paramLabel = "<template>",
      description = "Adds a templated policy; -var sets its variables.")
  private @Nullable String appended;

  @Option(
      names = "-append-templated-policy-file",
      paramLabel = "<file>",
      description = "Adds the templated policies of a file.")
  private @Nullable String appendedFile;

  @Option(
      names = "-replace-templated-policy",
      paramLabel = "<template>",
      description = "Replaces all templated policies with this template; -var sets its variables.")
  private @Nullable String replacing;

  @Option(
      names = "-replace-templated-policy-file",
      paramLabel = "<file>",
      description =
          "Replaces all templated policies with those in a file; an empty file removes"
              + " them all.")
  private @Nullable String replacingFile;

  boolean isGiven() {
    return appended != null || appendedFile != null || replacing != null || replacingFile != null;
  }

  /** Whether an option takes the variables of {@code -var}. */
  boolean namesTemplate() {
    return appended != null || replacing != null;
  }

  Grants applyTo(Grants present, List<String> variables) {
    List<TemplatedPolicy> all =
        new ArrayList<>(
            replacing == null && replacingFile == null
                ? present.templatedPolicies()
                : TemplateArguments.read(replacing, variables, replacingFile));
    all.addAll(TemplateArguments.read(appended, variables, appendedFile));
    return present.withTemplates(all);
  }
}
