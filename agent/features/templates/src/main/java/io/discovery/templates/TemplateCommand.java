package io.discovery.templates;

import io.discovery.api.json.Json;
import io.discovery.command.AgentProgram;
import io.discovery.command.ApiException;
import io.discovery.command.ApiVerb;
import io.discovery.command.ChildProcess;
import io.discovery.command.ConfigFormatOption;
import io.discovery.command.FormatOption;
import io.discovery.command.JsonList;
import io.discovery.command.Response;
import io.discovery.command.Verb;
import io.discovery.command.VerbGroup;
import io.discovery.config.files.Validator;
import io.discovery.config.keys.AccessKeys;
import io.discovery.config.schema.FollowedValues;
import io.discovery.os.FileTrust;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code template}. */
@Command(
    name = "template",
    subcommands = {TemplateCommand.Render.class, TemplateCommand.Plan.class},
    description = "Previews the templates that a file defines.")
public final class TemplateCommand extends VerbGroup implements AgentProgram.Receiver {
  private @Nullable AgentProgram program;

  @Override
  public void use(AgentProgram installed) {
    program = installed;
  }

  @Override
  protected void configure(CommandLine parser) {
    parser.getSubcommands().values().forEach(each -> each.setStopAtPositional(false));
  }

  /** The templates of a file, by the agent's rules. */
  private List<Template> read(Path file, ConfigFormatOption format) {
    Validator.Verdict verdict =
        Validator.validate(List.of(file), format.get(), Objects.requireNonNull(program).schema());
    FollowedValues values = verdict.followed();
    if (values == null || !verdict.problems().isEmpty()) {
      throw new ApiException(
          verdict.problems().stream().map(Object::toString).collect(Collectors.joining("\n")));
    }
    List<Template> templates = values.get(TemplateKeys.TEMPLATES).all();
    // Policies count a file as broken if it has any unknown key.
    if (templates.isEmpty() && !values.get(AccessKeys.POLICIES).brokenPaths().isEmpty()) {
      throw new ApiException(
          file
              + " defines no templates, but has an unknown key;"
              + " check the spelling of \"templates\"");
    }
    return templates;
  }

  /** {@code template render}. */
  @Command(
      name = "render",
      description =
          "Renders the templates defined in FILE with current data and prints them; writes"
              + " nothing.")
  static final class Render extends ApiVerb implements SourceReader.Answers {
    /** The root helper tells by this exit status that the servers have answered. */
    private static final int STUCK = 3;

    @ParentCommand private @Nullable TemplateCommand parent;

    @Mixin private FormatOption output;

    @Option(
        names = "-diff",
        description = "Prints a diff against the current file instead of the whole content.")
    private boolean diff;

    @Option(
        names = "-detailed-exitcode",
        description =
            "Exits with 3 instead of 1 if the data was read, but a file would stay as it is.")
    private boolean detailedExitCode;

    @Mixin private ConfigFormatOption format;

    @Parameters(paramLabel = "FILE", description = "A file with the key \"templates\".")
    private Path file;

    /** The JSON of a template: its content, or why its file would stay as it is. */
    record Rendered(String path, @Nullable String content, String problem) {}

    @Override
    protected void run() throws IOException, InterruptedException {
      boolean json = output.isJson();
      if (json && diff) {
        throw usageError("-diff and -format=json cannot be combined");
      }
      List<Template> templates = Objects.requireNonNull(parent).read(file, format);
      if (templates.isEmpty()) {
        throw new ApiException(file + " declares no template.");
      }
      JsonList list = new JsonList(out());
      Response answer = client().send("GET", "/v1/agent/templates");
      List<Follower.State> followed =
          answer.status() == 200 ? answer.list(Follower.State.class) : List.of();
      Machine machine = Machine.of(client(), followed);
      for (Template each : templates) {
        Map<String, Source.Found> found =
            Objects.requireNonNull(new SourceReader(machine, this).read(each));
        try {
          Rendering rendering = Rendering.of(each, found, machine);
          rendering.omitted().forEach(why -> warn(each.path() + ": " + why));
          if (json) {
            list.add(new Rendered(each.path(), rendering.text(), ""));
          } else {
            print(each, rendering.text(), templates.size() > 1);
          }
        } catch (Rendering.Stuck e) {
          warn(each.path() + " would stay as it is: " + e.getMessage());
          setExitStatus(detailedExitCode ? STUCK : FAILED);
          if (json) {
            list.add(new Rendered(each.path(), null, String.valueOf(e.getMessage())));
          }
        }
      }
      if (json) {
        list.end();
      }
    }

    @Override
    public Source.Answer ifPermitted(String target, Source.Answer otherwise) {
      Response response = client().send("GET", target).okOr(403);
      return response.status() == 403 ? otherwise : response.as(Source.Answer.class);
    }

    @Override
    public Source.@Nullable Answer to(String target, String datacenter, boolean required) {
      try {
        return client().get(target).as(Source.Answer.class);
      } catch (ApiException e) {
        if (required) {
          throw e;
        }
        warn("the datacenter %s cannot be read: %s".formatted(datacenter, e.getMessage()));
        return null;
      }
    }

    private void print(Template of, String text, boolean titled)
        throws IOException, InterruptedException {
      if (!diff) {
        out().print((titled ? "==> " + of.path() + " <==\n" : "") + text);
        out().flush();
        return;
      }
      List<String> line =
          List.of("diff", "-uN", "--label", of.path(), "--label", "rendered", of.path(), "-");
      failIf(ChildProcess.run(new ChildProcess.Line(line), Map.of(), text) > 1);
    }
  }

  /**
   * {@code template plan}: the root helper runs this when a declaration has changed. It asks no
   * agent.
   */
  @Command(name = "plan", hidden = true, description = "Writes the helper's instructions as JSON.")
  static final class Plan extends Verb {
    @ParentCommand private @Nullable TemplateCommand parent;

    @Mixin private ConfigFormatOption format;

    @Parameters(index = "0", paramLabel = "OUTPUT")
    private Path output;

    @Parameters(index = "1..*", paramLabel = "FILE")
    private List<Path> files = new ArrayList<>();

    /**
     * What the helper reads.
     *
     * @param refused the files whose earlier instructions stay
     */
    record Result(List<Instruction> plans, List<String> refused) {}

    /** How to write one file. */
    record Instruction(
        String id,
        String source,
        String path,
        String owner,
        String group,
        String mode,
        List<String> validate,
        List<String> reload) {
      static Instruction of(Path source, Template of) {
        Template.Installation how = of.installation();
        return new Instruction(
            of.id(),
            source.toString(),
            of.path(),
            how.owner(),
            how.group(),
            how.mode(),
            how.validate().reveal(),
            how.reload().reveal());
      }
    }

    @Override
    protected void run() throws IOException {
      Map<String, Instruction> plans = new LinkedHashMap<>();
      List<String> refused = new ArrayList<>();
      for (Path file : files) {
        try {
          FileTrust.Violation violation = FileTrust.ofRoot(file);
          if (violation != null) {
            throw new ApiException(
                "%s is refused: %s; run %s"
                    .formatted(file, violation.reason(), violation.remedy()));
          }
          // As in the agent, the first declaration of a path counts.
          Objects.requireNonNull(parent)
              .read(file, format)
              .forEach(each -> plans.putIfAbsent(each.id(), Instruction.of(file, each)));
        } catch (ApiException e) {
          warn(String.valueOf(e.getMessage()));
          refused.add(file.toString());
        } catch (IOException e) {
          // Such as a file that Puppet has purged since the helper listed it.
          warn(file + " cannot be read; the template helper tries again on its next run");
          refused.add(file.toString());
        }
      }
      Files.writeString(output, Json.text(new Result(List.copyOf(plans.values()), refused)));
    }
  }
}
