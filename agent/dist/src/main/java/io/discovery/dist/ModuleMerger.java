package io.discovery.dist;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ClassHierarchyResolverOption;
import java.lang.classfile.ClassFile.StackMapsOption;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.attribute.ModuleAttribute;
import java.lang.constant.ClassDesc;
import java.lang.constant.ModuleDesc;
import java.lang.module.ModuleDescriptor;
import java.lang.reflect.AccessFlag;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Merges all jars into one module of the runtime image. With a class path, each start would open
 * every jar, because a search for a missing class or resource reads all of them, and the runtime
 * would check the original location of each cached class. Together this takes a fifth of the start
 * time of a client agent.
 */
final class ModuleMerger {
  static final String NAME = "discovery";

  private static final String DESCRIPTOR = "module-info.class";
  private static final String META = "META-INF/";
  private static final String SERVICES = META + "services/";

  private final Map<String, byte[]> entries = new TreeMap<>();
  private final Map<String, byte[]> notices = new TreeMap<>();
  private final Map<String, Set<String>> provided = new TreeMap<>();
  private final Set<String> used = new TreeSet<>();

  private ModuleMerger() {}

  static ModuleMerger of(List<Path> jars) throws IOException {
    ModuleMerger module = new ModuleMerger();
    for (Path each : jars) {
      module.add(each);
    }
    return module;
  }

  /**
   * Adds the content of a jar. Of multi-release classes, only the newest version that this runtime
   * supports is added.
   */
  private void add(Path jar) throws IOException {
    try (JarFile file = new JarFile(jar.toFile(), true, JarFile.OPEN_READ, Runtime.version())) {
      for (JarEntry entry : file.versionedStream().filter(each -> !each.isDirectory()).toList()) {
        String name = entry.getName();
        try (InputStream content = file.getInputStream(entry)) {
          if (name.equals(DESCRIPTOR)) {
            used.addAll(ModuleDescriptor.read(content).uses());
          } else {
            add(jar, name, content.readAllBytes());
          }
        }
      }
    }
  }

  private void add(Path jar, String name, byte[] content) throws IOException {
    if (name.startsWith(SERVICES)) {
      provided
          .computeIfAbsent(name.substring(SERVICES.length()), _ -> new TreeSet<>())
          .addAll(new String(content, StandardCharsets.UTF_8).lines().map(String::strip).toList());
    } else if (name.startsWith(META) && name.indexOf('/', META.length()) < 0) {
      // Licences and notices, which have the same names in all jars.
      notices.put(jar.getFileName() + "/" + name.substring(META.length()), content);
    } else if (entries.put(name, content) != null) {
      throw new IOException(name + " is in two jars, the second is " + jar);
    }
  }

  /** Writes the module as a jar. */
  void write(Path to) throws IOException {
    ClassFile classFile =
        ClassFile.of(
            StackMapsOption.GENERATE_STACK_MAPS,
            ClassHierarchyResolverOption.of(
                ClassHierarchyResolver.ofResourceParsing(this::open)
                    .orElse(ClassHierarchyResolver.defaultResolver())
                    .cached()));
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(to))) {
      put(out, DESCRIPTOR, descriptor());
      for (Map.Entry<String, byte[]> each : entries.entrySet()) {
        put(out, each.getKey(), rewritten(classFile, each.getKey(), each.getValue()));
      }
    }
  }

  /** Returns an entry in the form that an ahead-of-time cache covers best. */
  private static byte[] rewritten(ClassFile classFile, String name, byte[] content) {
    return name.endsWith(".class") ? ClassFileUpgrade.apply(classFile, content) : content;
  }

  private @Nullable InputStream open(ClassDesc type) {
    byte[] bytes =
        entries.get(type.packageName().replace('.', '/') + "/" + type.displayName() + ".class");
    return bytes == null ? null : new ByteArrayInputStream(bytes);
  }

  private static void put(JarOutputStream out, String name, byte[] content) throws IOException {
    out.putNextEntry(new JarEntry(name));
    out.write(content);
    out.closeEntry();
  }

  /**
   * Creates the module descriptor. The module is open, so that reflection works as on a class path.
   */
  private byte[] descriptor() {
    return ClassFile.of()
        .buildModule(
            ModuleAttribute.of(
                ModuleDesc.of(NAME),
                module -> {
                  module.moduleFlags(AccessFlag.OPEN);
                  for (String each : RuntimeImage.MODULES) {
                    boolean base = each.equals("java.base");
                    module.requires(
                        ModuleDesc.of(each), base ? Set.of(AccessFlag.MANDATED) : Set.of(), null);
                  }
                  used.stream().filter(this::isIncluded).map(ClassDesc::of).forEach(module::uses);
                  provided.forEach((service, providers) -> {
                    if (isIncluded(service)) {
                      List<ClassDesc> classes = providers.stream().map(ClassDesc::of).toList();
                      module.provides(ClassDesc.of(service), classes.toArray(ClassDesc[]::new));
                    }
                  });
                }));
  }

  /**
   * Returns whether a type is in the module: libraries also declare services of optional
   * dependencies.
   */
  private boolean isIncluded(String type) {
    return entries.containsKey(type.replace('.', '/') + ".class");
  }

  /** Writes the licences and notices into one directory for each jar. */
  void writeNotices(Path directory) throws IOException {
    for (Map.Entry<String, byte[]> each : notices.entrySet()) {
      String name = each.getKey().replaceFirst(".*/", "");
      if (name.contains("LICENSE") || name.contains("NOTICE")) {
        Path file = directory.resolve(each.getKey());
        Files.createDirectories(file.getParent());
        Files.write(file, each.getValue());
      }
    }
  }
}
