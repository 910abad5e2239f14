package io.discovery.spec;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** A process of the Ruby of this machine with one Puppet on its load path, as on a node. */
final class Ruby {
  /** The libraries of the commands and scripts that take the longest to load. */
  private static final List<String> PUPPET =
      List.of("puppet", "puppet/configurer", "puppet/face", "puppet/module_tool");

  private static final List<String> FACTER = List.of("facter/framework/cli/cli_launcher");

  /** Processes that have loaded these libraries and fork for each script, by name. */
  private static final Map<String, UnaryOperator<String>> FORKING = new HashMap<>();

  private final PuppetVersion version;
  private final Path script;
  private final List<String> arguments;
  private final Map<String, String> environment = new HashMap<>();
  private final Path home;
  private String input = "";

  /**
   * The result of a process.
   *
   * @param output standard output and standard error
   */
  record Finished(int status, String output) {
    Finished expectSuccess() {
      if (status != 0) {
        throw new AssertionError("status " + status + ": " + output);
      }
      return this;
    }
  }

  private Ruby(PuppetVersion version, Path home, Path script, List<String> arguments) {
    this.version = version;
    this.home = home;
    this.script = script;
    this.arguments = arguments;
    // No settings of a user, and a closed port as the proxy, so that its use would fail a test.
    environment.put("HOME", home.toString());
    environment.put("http_proxy", "http://127.0.0.1:1");
    environment.put("LC_ALL", "C.UTF-8");
  }

  /** Returns the load path of this Puppet and its dependencies. */
  static List<String> libraries(PuppetVersion version) {
    return libraries(version.suite);
  }

  /** Returns the load path of the packages that {@code bin/fetch-puppet} has under this name. */
  static List<String> libraries(String suite) {
    Path tree = SpecPaths.puppetTree(suite);
    List<String> libraries = new ArrayList<>();
    Path gems = tree.resolve("usr/share/rubygems-integration/all/gems");
    if (Files.isDirectory(gems)) {
      for (File gem : List.of(gems.toFile().listFiles())) {
        libraries.add(new File(gem, "lib").toString());
      }
    }
    libraries.add(tree.resolve("usr/lib/ruby/vendor_ruby").toString());
    return libraries;
  }

  /** Returns a command of the unpacked packages, such as {@code facter}. */
  static Ruby command(PuppetVersion version, Path home, String name, String... arguments) {
    Path script = SpecPaths.puppetTree(version.suite).resolve("usr/bin").resolve(name);
    return new Ruby(version, home, script, List.of(arguments));
  }

  /** Returns the command {@code puppet} with its settings and its state in the home directory. */
  static Ruby puppet(PuppetVersion version, Path home, String... arguments) {
    List<String> line = new ArrayList<>(List.of(arguments));
    line.add("--confdir=" + home.resolve("conf"));
    line.add("--vardir=" + home.resolve("var"));
    line.add("--publicdir=" + home.resolve("var/public"));
    return command(version, home, "puppet", line.toArray(String[]::new));
  }

  /** Returns a script from the resources of the tests. */
  static Ruby script(PuppetVersion version, Path home, String name, String... arguments) {
    return new Ruby(version, home, SpecPaths.resourcePath(name), List.of(arguments));
  }

  /** Returns a script whose first arguments are its home directory and the module path. */
  static Ruby withModules(PuppetVersion version, Path home, String name, String... more) {
    List<String> all = new ArrayList<>(List.of(home.toString(), SpecPaths.modulePath().toString()));
    all.addAll(List.of(more));
    return new Ruby(version, home, SpecPaths.resourcePath(name), all);
  }

  /**
   * Returns a script that prints a fact of the module {@code discovery}.
   *
   * @param root replaces the root of the host
   * @param certificate the state of Puppet's certificate: valid, expired or missing
   */
  static Ruby fact(PuppetVersion version, Path home, Path root, String name, String certificate)
      throws IOException {
    String source = SpecPaths.read(SpecPaths.MODULE.resolve("lib/facter/" + name + ".rb"));
    Files.writeString(
        home.resolve("fact.rb"), source.replaceAll("'/(etc|usr|var)/", "'" + root + "/$1/"));
    return script(version, home, "host_fact.rb", home.toString(), certificate, name);
  }

  /** Runs the script, and returns the JSON object in the last line of its output. */
  Map<?, ?> json() {
    String output = run().expectSuccess().output();
    return (Map<?, ?>) Objects.requireNonNull(Json.read(output.lines().toList().getLast()), output);
  }

  Ruby with(String variable, String value) {
    environment.put(variable, value);
    return this;
  }

  Ruby reading(String text) {
    input = text;
    return this;
  }

  /**
   * Starts the process, which answers each line with another. The file {@code output} in its home
   * directory has its standard error.
   */
  UnaryOperator<String> start() {
    // The Ruby of this machine may be older than that of the Debian suite. Only newer versions load
    // "set" by default.
    List<String> line = new ArrayList<>(List.of("ruby", "-rset"));
    line.add("-r" + SpecPaths.FACTER_CONFIGURATION);
    line.add("-r" + SpecPaths.LOADED_FEATURES);
    for (String library : libraries(version)) {
      line.addAll(List.of("-I", library));
    }
    line.add(script.toString());
    line.addAll(arguments);
    Path output = home.resolve("output");
    ProcessBuilder builder = new ProcessBuilder(line).directory(home.toFile());
    builder.environment().putAll(environment);
    try {
      Process ruby = builder.redirectError(output.toFile()).start();
      BufferedWriter questions = ruby.outputWriter();
      BufferedReader answers = ruby.inputReader();
      return question -> answer(question, questions, answers, output);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String answer(
      String question, BufferedWriter questions, BufferedReader answers, Path output) {
    try {
      questions.write(question);
      questions.newLine();
      questions.flush();
      String answer = answers.readLine();
      if (answer == null) {
        throw new IOException("the process has ended");
      }
      return answer;
    } catch (IOException e) {
      throw new UncheckedIOException(
          script.getFileName() + " with " + version + ": " + SpecPaths.read(output), e);
    }
  }

  /**
   * Runs the script or command and waits for its end. The process is a fork of one that has already
   * loaded Puppet; processes of the same kind run one after the other.
   */
  Finished run() {
    try {
      Path in = Files.writeString(home.resolve("stdin"), input);
      Path out = home.resolve("stdout");
      String status =
          forking()
              .apply(
                  Json.write(
                      Map.of(
                          "script", script.toString(),
                          "arguments", arguments,
                          "environment", environment,
                          "directory", home.toString(),
                          "input", in.toString(),
                          "output", out.toString())));
      if (status.isEmpty()) {
        throw new AssertionError(
            script + " " + arguments + " was killed or did not end: " + SpecPaths.read(out));
      }
      return new Finished(Integer.parseInt(status), SpecPaths.read(out));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private UnaryOperator<String> forking() {
    boolean facter = script.endsWith("facter");
    String name = version.suite + (facter ? "-facter" : "-puppet");
    synchronized (FORKING) {
      return FORKING.computeIfAbsent(
          name,
          _ ->
              new Ruby(
                      version,
                      SpecPaths.home(name),
                      SpecPaths.resourcePath("forks.rb"),
                      facter ? FACTER : PUPPET)
                  .start());
    }
  }
}
