package io.discovery.dist;

import static java.util.Map.entry;

import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/**
 * A part of the distribution that others have written.
 *
 * @param ecosystem the type of its package URL
 * @param group its Maven group, or another namespace of the package URL
 * @param location the file or directory of the distribution that contains it
 * @param sha256 of its jar as Maven has fetched it
 */
record Component(
    String ecosystem,
    @Nullable String group,
    String name,
    String version,
    String location,
    @Nullable String sha256,
    @Nullable String supplier) {
  /**
   * SPDX expressions by Maven group, or else by name. The package's copyright file has them, too.
   */
  private static final Map<String, String> LICENCES =
      Map.ofEntries(
          entry("tools.jackson.core", "Apache-2.0"),
          entry("com.google.protobuf", "BSD-3-Clause"),
          entry("com.google.re2j", "BSD-3-Clause"),
          entry("com.googlecode.javaewah", "Apache-2.0"),
          entry("com.samskivert", "BSD-3-Clause"),
          entry("commons-codec", "Apache-2.0"),
          entry("dnsjava", "BSD-3-Clause"),
          entry("htm", "Apache-2.0"),
          entry("info.picocli", "Apache-2.0"),
          entry("io.netty", "Apache-2.0"),
          entry("io.vertx", "EPL-2.0 OR Apache-2.0"),
          entry("jakarta.activation", "BSD-3-Clause"),
          entry("jakarta.mail", "EPL-2.0 OR GPL-2.0-only WITH Classpath-exception-2.0"),
          entry("openjdk", "GPL-2.0-only WITH Classpath-exception-2.0"),
          entry("org.apache.sshd", "Apache-2.0"),
          entry("org.bouncycastle", "MIT"),
          entry("org.eclipse.angus", "EPL-2.0 OR GPL-2.0-only WITH Classpath-exception-2.0"),
          entry("org.eclipse.jgit", "BSD-3-Clause"),
          entry("org.pcollections", "MIT"),
          entry("org.slf4j", "MIT"),
          entry("org.yaml", "Apache-2.0"),
          entry("preact", "MIT"),
          entry("uplot", "MIT"));

  private static final String JAVA = "openjdk";

  static Component jar(String group, String name, String version, String location, String sha256) {
    return new Component("maven", group, name, version, location, sha256, null);
  }

  static Component npm(String name, String version, String location) {
    return new Component("npm", null, name, version, location, null, null);
  }

  static Component javaRuntime(String version, @Nullable String supplier) {
    return new Component("generic", null, JAVA, version, "runtime", null, supplier);
  }

  /** Returns the package URL, by which scanners look up vulnerabilities. */
  String purl() {
    return "pkg:%s/%s%s@%s".formatted(ecosystem, group == null ? "" : group + "/", name, version);
  }

  void write(JsonGenerator json) {
    boolean runtime = name.equals(JAVA);
    json.writeStartObject();
    json.writeStringProperty("type", runtime ? "platform" : "library");
    json.writeStringProperty("bom-ref", purl());
    if (group != null) {
      json.writeStringProperty("group", group);
    }
    json.writeStringProperty("name", name);
    json.writeStringProperty("version", version);
    json.writeStringProperty("purl", purl());
    if (runtime) {
      // Vulnerabilities of all builds of OpenJDK are filed under this name.
      json.writeStringProperty("cpe", "cpe:2.3:a:oracle:openjdk:" + version + ":*:*:*:*:*:*:*");
    }
    if (supplier != null) {
      json.writeObjectPropertyStart("supplier");
      json.writeStringProperty("name", supplier);
      json.writeEndObject();
    }
    if (sha256 != null) {
      writeOneObject(json, "hashes", "alg", "SHA-256", "content", sha256);
    }
    // A site's own build may have a library that is not in the table.
    String licence = LICENCES.get(Objects.requireNonNullElse(group, name));
    if (licence != null) {
      writeOneObject(json, "licenses", "expression", licence);
    }
    json.writeObjectPropertyStart("evidence");
    writeOneObject(json, "occurrences", "location", location);
    json.writeEndObject();
    json.writeEndObject();
  }

  /** Writes an array with one object, whose names and values alternate in the arguments. */
  private static void writeOneObject(JsonGenerator json, String field, String... members) {
    json.writeArrayPropertyStart(field);
    json.writeStartObject();
    for (int i = 0; i < members.length; i += 2) {
      json.writeStringProperty(members[i], members[i + 1]);
    }
    json.writeEndObject();
    json.writeEndArray();
  }
}
