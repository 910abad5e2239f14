package io.discovery.dist;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;

/**
 * Upgrades classes that are older than Java 6 to the class file format of Java 8. An ahead-of-time
 * cache excludes such old classes, because they have no stack maps for their verification in
 * advance. Picocli is compiled this way, and loading it without the cache would take half of the
 * run time of a command. The upgrade does not change what the classes do.
 */
final class ClassFileUpgrade {
  /** The first version that caches accept (Java 6). */
  private static final int FIRST_CACHED = ClassFile.JAVA_6_VERSION;

  private ClassFileUpgrade() {}

  /**
   * Returns the class, upgraded if it is old.
   *
   * @param classFile always generates stack maps, and knows the class hierarchy for them
   */
  static byte[] apply(ClassFile classFile, byte[] bytes) {
    ClassModel model = classFile.parse(bytes);
    if (model.majorVersion() >= FIRST_CACHED) {
      return bytes;
    }
    // Writing the method bodies again generates their stack maps.
    ClassTransform bodies = ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL);
    ClassTransform version =
        ClassTransform.endHandler(builder -> builder.withVersion(ClassFile.JAVA_8_VERSION, 0));
    return classFile.transformClass(model, bodies.andThen(version));
  }
}
