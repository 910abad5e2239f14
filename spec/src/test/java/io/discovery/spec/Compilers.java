package io.discovery.spec;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jruby.embed.LocalContextScope;
import org.jruby.embed.LocalVariableBehavior;
import org.jruby.embed.PathType;
import org.jruby.embed.ScriptingContainer;

/**
 * Starts {@code compiler.rb} on a Ruby runtime. The result answers each line of JSON with another.
 */
final class Compilers {
  private static final String SCRIPT = "compiler.rb";

  private Compilers() {}

  /** Starts a separate process, which ends with this one. */
  static UnaryOperator<String> onThisMachinesRuby(PuppetVersion version) {
    return Ruby.withModules(version, SpecPaths.home(version.suite), SCRIPT).start();
  }

  /** Starts JRuby in this JVM. */
  static UnaryOperator<String> onJRuby(PuppetVersion version) {
    var ruby =
        new ScriptingContainer(LocalContextScope.SINGLETHREAD, LocalVariableBehavior.TRANSIENT);
    ruby.setLoadPaths(librariesOnJRuby(version));
    ruby.runScriptlet(PathType.CLASSPATH, "io/discovery/spec/" + SCRIPT);
    Object compiler =
        ruby.callMethod(
            ruby.runScriptlet("CatalogCompiler"),
            "new",
            new Object[] {SpecPaths.home("jruby").toString(), SpecPaths.modulePath().toString()},
            Object.class);
    return question -> ruby.callMethod(compiler, "answer", question, String.class);
  }

  /** Returns the load path of this Puppet and its dependencies for JRuby. */
  static List<String> librariesOnJRuby(PuppetVersion version) {
    List<String> libraries = new ArrayList<>(Ruby.libraries(version));
    // The Java part of concurrent-ruby is in this subdirectory.
    libraries.replaceAll(library -> {
      Path java = Path.of(library, "concurrent-ruby");
      return Files.isDirectory(java) ? java.toString() : library;
    });
    return libraries;
  }
}
