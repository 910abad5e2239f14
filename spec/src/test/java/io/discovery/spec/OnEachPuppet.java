package io.discovery.spec;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A test that runs once for each of {@link PuppetVersion#selected}. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@ParameterizedTest
@MethodSource("io.discovery.spec.PuppetVersion#selected")
@Tag(OnEachPuppet.TAG)
@interface OnEachPuppet {
  /**
   * The shard {@code other-puppets} repeats the tests with this tag on the versions that were left
   * out.
   */
  String TAG = "each-puppet";
}
