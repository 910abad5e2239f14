package io.discovery.spec;

import static org.junit.jupiter.api.Assertions.fail;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A Puppet version in its own Ruby runtime, which all tests share. Not thread-safe. */
final class Puppet {
  private static final Map<PuppetVersion, Puppet> RUNNING = new EnumMap<>(PuppetVersion.class);
  private static @Nullable Puppet server;

  private final PuppetVersion version;
  private final UnaryOperator<String> compiler;

  private Puppet(PuppetVersion version, UnaryOperator<String> compiler) {
    this.version = version;
    this.compiler = compiler;
  }

  /** Returns the runtime of a version, which starts with the first call. */
  static synchronized Puppet of(PuppetVersion version) {
    return RUNNING.computeIfAbsent(version, v -> new Puppet(v, Compilers.onThisMachinesRuby(v)));
  }

  /** Returns the runtime for tests that do not depend on the version. */
  static Puppet any() {
    return of(PuppetVersion.PUPPET_8);
  }

  /**
   * Returns the runtime for code that sends requests to the agent during compilation. Puppet Server
   * runs it on JRuby, which has other sockets and timeouts; one version uses JRuby here, too.
   */
  static synchronized Puppet server(PuppetVersion version) {
    if (version != PuppetVersion.PUPPET_8) {
      return of(version);
    }
    if (server == null) {
      server = new Puppet(version, Compilers.onJRuby(version));
    }
    return server;
  }

  static Puppet server() {
    return server(PuppetVersion.PUPPET_8);
  }

  String version() {
    return String.valueOf(call("version"));
  }

  String setting(String name) {
    return String.valueOf(call("setting", name));
  }

  Outcome run(String manifest) {
    return outcome(call("compile", manifest, version.facts()));
  }

  /** Returns the catalog of a manifest for a node with one more fact. */
  Catalog catalog(String manifest, String fact, Object value) {
    Map<String, Object> facts = version.facts();
    facts.put(fact, value);
    return catalog(manifest, facts);
  }

  /** Returns the catalog of a manifest for a node with these facts. */
  Catalog catalog(String manifest, Map<String, Object> facts) {
    return compile(manifest, facts).catalog();
  }

  /** Sets the configuration of Hiera for all further catalogs; null removes it. */
  void useHiera(@Nullable Path configuration) {
    call("use_hiera", configuration == null ? "/dev/null/hiera.yaml" : configuration.toString());
  }

  /** Compiles a manifest, and fails the test if Puppet refuses it. */
  Outcome.Compiled compile(String manifest) {
    return compile(manifest, version.facts());
  }

  /** The same for a node with these facts. */
  Outcome.Compiled compile(String manifest, Map<String, Object> facts) {
    return switch (outcome(call("compile", manifest, facts))) {
      case Outcome.Compiled compiled -> compiled;
      case Outcome.Refused(String message, List<String> warnings) ->
          fail("refused: " + message + "\n" + warnings + "\n" + manifest);
    };
  }

  /** Compiles a manifest that Puppet must refuse, and returns the error message. */
  String refuse(String manifest) {
    return switch (run(manifest)) {
      case Outcome.Compiled compiled -> fail("compiled: " + manifest + " to " + compiled);
      case Outcome.Refused(String message, List<String> warnings) -> message;
    };
  }

  /** Returns the values of expressions in order; for a failed one, the error message. */
  List<Object> evaluate(List<String> expressions) {
    List<Object> values = new ArrayList<>();
    for (Object outcome : list(call("evaluate", expressions))) {
      Map<String, Object> fields = map(outcome);
      values.add(value(fields.getOrDefault("refused", fields.get("value"))));
    }
    return values;
  }

  Object evaluate(String expression) {
    return evaluate(List.of(expression)).getFirst();
  }

  /** Returns the problems that puppet-lint reports in manifests. */
  List<String> lint(List<String> paths) {
    return list(call("lint", paths)).stream().map(String::valueOf).toList();
  }

  /** Writes the reference of a module with puppet-strings. */
  void writeReference(Path module, Path file) {
    call("write_reference", module.toString(), file.toString());
  }

  private @Nullable Object call(String method, Object... arguments) {
    List<Object> question = new ArrayList<>(List.of(arguments));
    question.addFirst(method);
    Map<String, Object> answer = map(Json.read(compiler.apply(Json.write(question))));
    if (answer.containsKey("failed")) {
      return fail(String.valueOf(answer.get("failed")));
    }
    return answer.get("value");
  }

  private static Outcome outcome(@Nullable Object json) {
    Map<String, Object> fields = map(json);
    List<String> warnings = new ArrayList<>();
    for (Object log : list(fields.get("logs"))) {
      Map<String, Object> line = map(log);
      if ("warning".equals(line.get("level"))) {
        warnings.add(String.valueOf(line.get("message")));
      }
    }
    Object refused = fields.get("refused");
    return refused == null
        ? new Outcome.Compiled(catalog(map(fields.get("catalog"))), warnings)
        : new Outcome.Refused(String.valueOf(refused), warnings);
  }

  private static Catalog catalog(Map<String, Object> json) {
    List<Catalog.Resource> resources = new ArrayList<>();
    for (Object one : list(json.get("resources"))) {
      Map<String, Object> fields = map(one);
      Map<String, Object> parameters = new LinkedHashMap<>();
      map(fields.get("parameters"))
          .forEach((name, parameter) -> parameters.put(name, value(parameter)));
      resources.add(
          new Catalog.Resource(
              String.valueOf(fields.get("type")),
              String.valueOf(fields.get("title")),
              parameters,
              list(fields.get("sensitive_parameters")).stream().map(String::valueOf).toList()));
    }
    return new Catalog(resources);
  }

  /** Replaces null by "undef", because maps and lists cannot contain null. */
  private static Object value(@Nullable Object json) {
    return switch (json) {
      case null -> "undef";
      case Map<?, ?> fields -> {
        Map<String, Object> plain = new LinkedHashMap<>();
        fields.forEach((key, field) -> plain.put(String.valueOf(key), value(field)));
        yield plain;
      }
      case List<?> items -> items.stream().map(Puppet::value).toList();
      default -> json;
    };
  }

  @SuppressWarnings("unchecked") // the keys of JSON are strings
  private static Map<String, Object> map(@Nullable Object json) {
    return json == null ? Map.of() : (Map<String, Object>) json;
  }

  private static List<?> list(@Nullable Object json) {
    return json == null ? List.of() : (List<?>) json;
  }
}
