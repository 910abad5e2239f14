package io.discovery.dist;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.spi.ToolProvider;

/** The runtime image (jlink, JEP 282): the agent and the modules of the JDK that it needs. */
final class RuntimeImage {
  /**
   * Modules that the code needs according to jdeps, except those that only optional integrations
   * use. {@code jdk.unsupported} contains Unsafe, which makes Netty's buffers fast, and the signal
   * handling; {@code jdk.net} tells the user at the other end of a Unix socket; {@code
   * java.security.sasl} has a login of mail servers. The jars in {@code lib/git} need {@code
   * java.rmi} and {@code java.security.jgss}.
   */
  static final List<String> MODULES =
      List.of(
          "java.base",
          "java.logging",
          "java.management",
          "java.naming",
          "java.rmi",
          "java.security.jgss",
          "java.security.sasl",
          "jdk.net",
          "jdk.unsupported");

  private static final List<String> OPTIONS =
      List.of(
          // The modules of Debian's JDK contain 600 MB of separate debug symbols. The other two
          // files are for development tools.
          "--exclude-files=**.debuginfo,/java.base/lib/classlist,/java.base/lib/jrt-fs.jar",
          // The agent's messages are in English. Only the tools of a build read the other files.
          "--exclude-resources=regex:/java.*/resources/.*_(de|es|fr|it|ja|ko|pt_BR|sv|zh_..)[.].*,"
              + "/discovery/META-INF/native-image/**,/discovery/**/pom.xml,/discovery/**.proto",
          "--no-header-files",
          "--no-man-pages",
          "--compress=zip-6",
          "--vm=server");

  /** jlink needs it, too, to strip native libraries. Without it, the image is only larger. */
  private static final boolean HAS_OBJCOPY =
      Arrays.stream(System.getenv().getOrDefault("PATH", "").split(":", -1))
          .anyMatch(directory -> Files.isExecutable(Path.of(directory, "objcopy")));

  private final Path image;
  private final Path stamp;
  private final String code;

  /**
   * @param code fingerprint of the code in the image
   */
  RuntimeImage(Path image, String code) {
    this.image = image;
    this.code = code;
    this.stamp = image.resolveSibling(image.getFileName() + ".fingerprint");
  }

  /** Describes all inputs that determine the content of the image. */
  String inputs() {
    return String.join(
        " ", Runtime.version().toString(), MODULES.toString(), options().toString(), code);
  }

  private static List<String> options() {
    List<String> options = new ArrayList<>(OPTIONS);
    options.add(HAS_OBJCOPY ? "--strip-debug" : "--strip-java-debug-attributes");
    return options;
  }

  /** Returns whether the image exists and is up to date. */
  boolean isUpToDate() throws IOException {
    return Files.isDirectory(image) && Folders.holds(stamp, inputs());
  }

  /** Creates the image with a module. */
  void create(ModuleMerger module) throws IOException {
    Path modules = image.resolveSibling("modules");
    Folders.delete(modules);
    module.write(Files.createDirectories(modules).resolve(ModuleMerger.NAME + ".jar"));
    Folders.delete(image);
    ToolProvider jlink =
        ToolProvider.findFirst("jlink")
            .orElseThrow(() ->
                new IOException(
                    "no jlink in "
                        + System.getProperty("java.home")
                        + ": this is a runtime without development tools; install a JDK 25"));
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output);
    List<String> args = options();
    args.addAll(List.of("--module-path", modules.toString(), "--add-modules", ModuleMerger.NAME));
    args.addAll(List.of("--output", image.toString()));
    int status = jlink.run(out, out, args.toArray(String[]::new));
    if (status != 0) {
      throw new IOException("jlink failed with status " + status + ": " + output);
    }
    // Linux names a process after its file. The JVM itself starts bin/java to write a start cache.
    Files.copy(
        image.resolve("bin/java"),
        image.resolve("bin/discovery"),
        StandardCopyOption.COPY_ATTRIBUTES);
    if (HAS_OBJCOPY) {
      stripSymbols(image.resolve("lib/server/libjvm.so"));
    } else {
      System.err.println("The runtime keeps its symbols, because objcopy (binutils) is missing.");
    }
    allowRsaKeyExchange(image.resolve("conf/security/java.security"));
    module.writeNotices(image.resolve("legal").resolve(ModuleMerger.NAME));
    Files.writeString(stamp, inputs());
  }

  /**
   * Old appliances offer nothing else, and curl and Consul accept them, so a check must, too. Such
   * a suite is a client's last choice. The agent's own ports do not offer it.
   */
  private static void allowRsaKeyExchange(Path properties) throws IOException {
    Files.writeString(properties, Files.readString(properties).replace(" TLS_RSA_*,", ""));
  }

  /**
   * jlink keeps the JVM's table of symbols, which takes 5 MiB on every host. Without it, the log of
   * a crash has offsets in place of function names; the library of the JDK resolves them.
   */
  private static void stripSymbols(Path library) throws IOException {
    Process objcopy =
        new ProcessBuilder("objcopy", "--strip-unneeded", library.toString()).inheritIO().start();
    int status = objcopy.onExit().join().exitValue();
    if (status != 0) {
      throw new IOException("objcopy failed with status " + status + " for " + library);
    }
  }
}
