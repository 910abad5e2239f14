package io.discovery.dist;

import io.discovery.document.JsonStreams;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.util.DefaultPrettyPrinter;

/**
 * Writes the software bill of materials of a distribution, as JSON of CycloneDX 1.6. The libraries
 * are merged into the runtime image, so a scanner cannot find them by their files.
 *
 * <p>It lists the jars that are shipped. CycloneDX's plugin for Maven lists the dependencies of a
 * POM, which lack the Java runtime and the libraries of the web page. The result has no time and no
 * serial number, so that equal inputs give an equal package.
 */
public final class Sbom {
  private static final String FILE = "sbom.cdx.json";
  private static final String OWN_GROUP = "io.discovery";
  private static final String IMAGE = "runtime/lib/modules";

  /** Group, artifact, classifier if any, and version in a line of {@code dependency:list}. */
  private static final Pattern ARTIFACT =
      Pattern.compile(
          "([\\w.-]+):([\\w.-]+):jar:(?:([\\w-]+):)?([\\w.+-]+):(?:compile|runtime|provided)");

  private final Path list;
  private final List<MatchResult> artifacts;

  private Sbom(Path list) throws IOException {
    this.list = list;
    this.artifacts = ARTIFACT.matcher(Files.readString(list)).results().toList();
  }

  /**
   * Entry point for a distribution of another architecture. Arguments: the working directory of the
   * build, the distribution, the JDK of its runtime.
   *
   * @throws IOException if a file cannot be read or written
   */
  public static void main(String... args) throws IOException {
    if (args.length != 3) {
      throw new IllegalArgumentException("usage: Sbom WORK DISTRIBUTION JDK");
    }
    Path work = Path.of(args[0]);
    write(work, Folders.files(work.resolve("jars"), ".jar"), Path.of(args[1]), Path.of(args[2]));
  }

  /**
   * Adds the file to a distribution that has its runtime and {@code lib/git}.
   *
   * @param jars those in its runtime image
   */
  static void write(Path work, List<Path> jars, Path distribution, Path jdk) throws IOException {
    Sbom sbom = new Sbom(work.resolve("dependencies.txt"));
    List<Component> components = new ArrayList<>(pageLibraries());
    for (Path jar : jars) {
      components.add(sbom.component(jar, IMAGE));
    }
    for (Path jar : Folders.files(distribution.resolve("lib/git"), ".jar")) {
      components.add(sbom.component(jar, distribution.relativize(jar).toString()));
    }
    String version = components.stream().filter(Sbom::isOwn).findFirst().orElseThrow().version();
    components.removeIf(Sbom::isOwn);
    String java = release(distribution.resolve("runtime"), "JAVA_VERSION");
    components.add(
        Component.javaRuntime(
            Objects.requireNonNull(java, "jlink writes the version"), release(jdk, "IMPLEMENTOR")));
    components.sort(Comparator.comparing(Component::purl));
    try (JsonGenerator json =
        JsonStreams.generator(
            Files.newBufferedWriter(distribution.resolve(FILE)), new DefaultPrettyPrinter())) {
      write(json, version, components);
    }
  }

  private static void write(JsonGenerator json, String version, List<Component> components) {
    json.writeStartObject();
    json.writeStringProperty("bomFormat", "CycloneDX");
    json.writeStringProperty("specVersion", "1.6");
    json.writeNumberProperty("version", 1);
    json.writeObjectPropertyStart("metadata");
    json.writeObjectPropertyStart("component");
    json.writeStringProperty("type", "application");
    json.writeStringProperty("bom-ref", "discovery");
    json.writeStringProperty("name", "discovery");
    json.writeStringProperty("version", version);
    json.writeEndObject();
    json.writeEndObject();
    json.writeArrayPropertyStart("components");
    for (Component each : components) {
      each.write(json);
    }
    json.writeEndArray();
    json.writeArrayPropertyStart("dependencies");
    json.writeStartObject();
    json.writeStringProperty("ref", "discovery");
    json.writeArrayPropertyStart("dependsOn");
    for (Component each : components) {
      json.writeString(each.purl());
    }
    json.writeEndArray();
    json.writeEndObject();
    json.writeEndArray();
    json.writeEndObject();
    json.writeRaw('\n');
  }

  private static boolean isOwn(Component component) {
    return OWN_GROUP.equals(component.group());
  }

  /** The names of the jars in {@code lib/git} have no version. */
  private Component component(Path jar, String location) throws IOException {
    String file = jar.getFileName().toString();
    for (MatchResult each : artifacts) {
      String name = each.group(2);
      String version = each.group(4);
      String end = each.group(3) == null ? ".jar" : "-" + each.group(3) + ".jar";
      if (file.equals(name + "-" + version + end) || file.equals(name + end)) {
        return Component.jar(each.group(1), name, version, location, Fingerprint.of(jar));
      }
    }
    throw new IOException(
        jar + " is not in " + list + ", so the SBOM would lack it; build again with Maven");
  }

  private static List<Component> pageLibraries() throws IOException {
    Properties versions = new Properties();
    try (InputStream file =
        Objects.requireNonNull(Sbom.class.getResourceAsStream("page-libraries.properties"))) {
      versions.load(file);
    }
    return versions.stringPropertyNames().stream()
        .map(name -> Component.npm(name, versions.getProperty(name), IMAGE))
        .toList();
  }

  /** Returns a value of the file {@code release} of a JDK; a download of its jmods has none. */
  private static @Nullable String release(Path home, String key) throws IOException {
    Path file = home.resolve("release");
    if (!Files.exists(file)) {
      return null;
    }
    return Pattern.compile("(?m)^" + key + "=\"(.+)\"$")
        .matcher(Files.readString(file))
        .results()
        .map(line -> line.group(1))
        .findFirst()
        .orElse(null);
  }
}
