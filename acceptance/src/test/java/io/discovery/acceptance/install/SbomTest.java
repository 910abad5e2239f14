package io.discovery.acceptance.install;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The SBOM describes the files that the distribution has. The packages are copies of these. */
class SbomTest {
  private static final Path HOME = Distribution.BUILT.home();
  private static final String IMAGE = "runtime/lib/modules";
  private static final String SCHEMAS = "http://cyclonedx.org/schema/";

  private final String text = Files.readString(HOME.resolve("sbom.cdx.json"));
  private final List<Json> components = Json.of(text).get("components").elements();

  SbomTest() throws IOException {}

  @Test
  void itIsValidCycloneDxAndNamesEveryLicence() throws IOException {
    Map<String, String> schemas = new HashMap<>();
    for (String name : List.of("bom-1.6", "spdx", "jsf-0.82")) {
      try (InputStream schema =
          Objects.requireNonNull(SbomTest.class.getResourceAsStream("/" + name + ".schema.json"))) {
        schemas.put(
            SCHEMAS + name + ".schema.json",
            new String(schema.readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    assertEquals(
        List.of(),
        SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7, it -> it.schemas(schemas))
            .getSchema(SchemaLocation.of(SCHEMAS + "bom-1.6.schema.json"))
            .validate(text, InputFormat.JSON));
    for (Json each : components) {
      assertTrue(each.names().contains("licenses"), "add its licence to Component: " + each);
    }
  }

  @Test
  void itHasTheVersionsOfTheAgentAndOfItsJava() {
    String version = Json.of(text).get("metadata").get("component").get("version").text();
    assertContains(Distribution.BUILT.command("version").text(), version.replace("-SNAPSHOT", ""));
    Json runtime = Json.of(text).get("components").where("name", "openjdk");
    String java = Command.of(HOME.resolve("runtime/bin/java"), "-version").run().output();
    assertContains(java, "version \"" + runtime.get("version").text() + "\"");
  }

  @Test
  void itHasEveryJarForGitWithItsDigest() throws IOException, NoSuchAlgorithmException {
    Map<String, String> shipped = new HashMap<>();
    for (Path jar : files(HOME.resolve("lib/git"))) {
      shipped.put(HOME.relativize(jar).toString(), sha256(jar));
    }
    shipped.remove("lib/git/discovery-jgit.jar");
    Map<String, String> listed = new HashMap<>();
    for (Json each : ofType("maven")) {
      if (!location(each).equals(IMAGE)) {
        listed.put(location(each), digest(each));
      }
    }
    assertEquals(shipped, listed);
  }

  @Test
  void theListedJarsHaveExactlyTheForeignClassesOfTheRuntimeImage()
      throws IOException, NoSuchAlgorithmException {
    Map<String, Path> jars = new HashMap<>();
    for (Path jar : files(HOME.resolveSibling("jars"))) {
      jars.put(sha256(jar), jar);
    }
    Set<String> listed = new TreeSet<>();
    for (Json each : ofType("maven")) {
      if (location(each).equals(IMAGE)) {
        Path jar = Objects.requireNonNull(jars.get(digest(each)), each::toString);
        String name = each.get("name").text() + "-" + each.get("version").text() + ".jar";
        assertEquals(name, jar.getFileName().toString());
        try (JarFile file =
            new JarFile(jar.toFile(), false, JarFile.OPEN_READ, Runtime.version())) {
          listed.addAll(foreignClasses(file.versionedStream().map(JarEntry::getName)));
        }
      }
    }
    Set<String> shipped = foreignClasses(inImage().stream());
    assertFalse(shipped.isEmpty());
    assertEquals(List.of(), shipped.stream().filter(name -> !listed.contains(name)).toList());
    assertEquals(List.of(), listed.stream().filter(name -> !shipped.contains(name)).toList());
  }

  @Test
  void itHasEveryLibraryOfTheWebPage() throws IOException {
    Set<String> shipped = new TreeSet<>();
    for (String name : inImage()) {
      if (name.contains("/page/vendor/")) {
        String library = name.replaceAll(".*/|\\..*", "").toLowerCase(Locale.ROOT);
        shipped.add(library.equals("hooks") ? "preact" : library);
      }
    }
    String pom = Files.readString(Published.PROJECT.resolve("pom.xml"));
    Set<String> listed = new TreeSet<>();
    for (Json each : ofType("npm")) {
      String name = each.get("name").text();
      listed.add(name);
      assertTrue(pom.contains("<" + name + ".version>" + each.get("version").text() + "<"), name);
    }
    assertEquals(shipped, listed);
  }

  private List<Json> ofType(String type) {
    return components.stream()
        .filter(each -> each.get("purl").text().startsWith("pkg:" + type + "/"))
        .toList();
  }

  private static String location(Json component) {
    return component.get("evidence").get("occurrences").get(0).get("location").text();
  }

  private static String digest(Json component) {
    return component.get("hashes").where("alg", "SHA-256").get("content").text();
  }

  /** Returns the names of the files in the module into which the jars are merged. */
  private static List<String> inImage() {
    Path jimage = Path.of(System.getProperty("java.home"), "bin", "jimage");
    return Command.of(jimage, "list", "--include=/discovery/**", HOME.resolve(IMAGE).toString())
        .text()
        .lines()
        .map(String::strip)
        .toList();
  }

  private static Set<String> foreignClasses(Stream<String> names) {
    return new TreeSet<>(
        names
            .filter(name -> name.endsWith(".class") && !name.endsWith("module-info.class"))
            .filter(name -> !name.startsWith("io/discovery/"))
            .toList());
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }

  private static String sha256(Path file) throws IOException, NoSuchAlgorithmException {
    return HexFormat.of()
        .formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
  }
}
