package io.discovery.localstate.parser;

import io.discovery.document.DocumentException;
import io.discovery.document.Fields;
import io.discovery.document.FileFormat;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problems;
import io.discovery.document.ReadGuard;
import io.discovery.document.Value;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.Declared;
import io.discovery.localstate.definition.DefinitionPermissions;
import io.discovery.localstate.definition.ServiceDefinition;
import io.discovery.localstate.parser.ServiceReader.Origin;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Reads definitions of services and checks in the shapes of Consul 1.8: files ({@code service},
 * {@code services}, {@code check}, {@code checks}) and the bodies of {@code
 * /v1/agent/service/register} and {@code /v1/agent/check/register}. Pure; any thread.
 */
public final class DefinitionParser {
  private DefinitionParser() {}

  /**
   * Reads a definition file.
   *
   * @param source name of the file for messages; its extension selects the format
   * @param configKeys keys of the agent's configuration, which the same file may contain; they are
   *     not validated here
   */
  public static ParseResult<Declared> file(
      String source, byte[] bytes, Collection<String> configKeys) {
    return file(source, bytes, FileFormat.BY_NAME, configKeys, DefinitionPermissions.FULL);
  }

  /**
   * Reads a definition file that may have restricted permissions.
   *
   * @param trust what the file may make the agent do
   */
  public static ParseResult<Declared> file(
      String source,
      byte[] bytes,
      FileFormat format,
      Collection<String> configKeys,
      DefinitionPermissions trust) {
    return guarded(source, () -> file(source, format.readObject(source, bytes), configKeys, trust));
  }

  /** Reads a definition file with full permissions from its parsed document. */
  public static ParseResult<Declared> file(
      String source, Value.Obj top, Collection<String> configKeys) {
    return guarded(source, () -> file(source, top, configKeys, DefinitionPermissions.FULL));
  }

  private static ParseResult<Declared> file(
      String source, Value.Obj top, Collection<String> configKeys, DefinitionPermissions trust) {
    if (SourceKind.classify(top, configKeys) == SourceKind.CONFIG) {
      return new ParseResult.Accepted<>(Declared.NOTHING, List.of());
    }
    return read(source, top, configKeys, trust, Origin.FILE);
  }

  /** Reads a registration over the API that the agent has stored in the format of files. */
  public static ParseResult<Declared> stored(
      String source, byte[] bytes, DefinitionPermissions trust) {
    return guarded(
        source,
        () -> read(source, JsonDocument.readObject(source, bytes), List.of(), trust, Origin.STORE));
  }

  private static ParseResult<Declared> guarded(
      String source, ReadGuard.Reader<ParseResult<Declared>> reader) {
    try {
      return ReadGuard.read(source, reader);
    } catch (DocumentException e) {
      return new ParseResult.Refused<>(List.of(e.problem()));
    }
  }

  private static ParseResult<Declared> read(
      String source,
      Value.Obj top,
      Collection<String> configKeys,
      DefinitionPermissions trust,
      Origin origin) {
    Problems problems = new Problems(source);
    Fields fields = Fields.ofFile(top, problems);
    DeclaredIds ids = new DeclaredIds(problems);
    List<ServiceDefinition> services = new ArrayList<>();
    for (Fields service : singularAndPlural(fields, "service", "services")) {
      services.add(ServiceReader.read(service, ids, trust, origin));
    }
    List<CheckDefinition> checks = new ArrayList<>();
    for (Fields check : singularAndPlural(fields, "check", "checks")) {
      checks.add(CheckReader.readStandalone(check, ids, trust));
    }
    fields.known(configKeys).finish();
    Declared declared = new Declared(new Declaration(services, checks), ids.locations());
    return problems.none()
        ? new ParseResult.Accepted<>(declared, problems.notices())
        : new ParseResult.Refused<>(
            problems.all(), PartialDefinitions.of(declared, problems.all()));
  }

  /**
   * Reads the body of {@code PUT /v1/agent/service/register}. Unknown keys are ignored with a
   * notice: the client may be newer than this agent.
   *
   * @param scriptChecks whether checks may contain commands
   */
  public static ParseResult<ServiceDefinition> service(
      String source, byte[] body, boolean scriptChecks) {
    DefinitionPermissions trust = DefinitionPermissions.overApi(scriptChecks);
    return request(
        source, body, (fields, ids) -> ServiceReader.read(fields, ids, trust, Origin.REQUEST));
  }

  /** Reads the port of a service in a request, which may have the list of newer Consul versions. */
  public static int port(Fields service) {
    return ServiceReader.port(service, /* overApi= */ true);
  }

  /** Reads a service that a file declares under a key of its own. */
  public static ServiceDefinition service(Fields fields) {
    return ServiceReader.read(
        fields, new DeclaredIds(fields.problems()), DefinitionPermissions.FULL, Origin.FILE);
  }

  /**
   * Reads the body of {@code PUT /v1/agent/check/register}. Unknown keys are ignored with a notice.
   *
   * @param scriptChecks whether the check may contain a command
   */
  public static ParseResult<CheckDefinition> check(
      String source, byte[] body, boolean scriptChecks) {
    DefinitionPermissions trust = DefinitionPermissions.overApi(scriptChecks);
    return request(source, body, (fields, ids) -> CheckReader.readStandalone(fields, ids, trust));
  }

  private static <T> ParseResult<T> request(
      String source, byte[] body, BiFunction<Fields, DeclaredIds, T> reader) {
    try {
      Problems problems = new Problems(source);
      Value.Obj top = RequestValues.translate(JsonDocument.readRequestObject(source, body));
      Fields fields = Fields.of(top, problems);
      T value = reader.apply(fields, new DeclaredIds(problems));
      fields.finishLeniently();
      return problems.none()
          ? new ParseResult.Accepted<>(value, problems.notices())
          : new ParseResult.Refused<>(problems.all());
    } catch (DocumentException e) {
      return new ParseResult.Refused<>(List.of(e.problem()));
    }
  }

  private static List<Fields> singularAndPlural(Fields fields, String one, String many) {
    List<Fields> all = new ArrayList<>();
    Fields single = fields.child(one);
    if (single != null) {
      all.add(single);
    }
    all.addAll(fields.children(many));
    return all;
  }
}
