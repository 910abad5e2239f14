package io.discovery.git;

import io.discovery.document.DataDocuments;
import io.discovery.document.DocumentException;
import io.discovery.document.Problem;
import io.discovery.document.RubyYaml;
import io.discovery.document.Value;
import io.discovery.document.ValueJson;
import java.util.Optional;

/** Finds what is well-formed, but fails every lookup in a document of Hiera. */
final class HieraRules {
  /**
   * Longest document as JSON, characters. With three bytes for each, and the objects of its values,
   * it stays below the 16 MiB to which {@code discovery_hiera} expands aliases.
   */
  private static final int MAX_EXPANDED = 3 << 20;

  private HieraRules() {}

  /** Returns the first problem of a document; it has no value, which may be secret. */
  static Optional<Problem> check(String file, byte[] bytes, boolean yaml) {
    try {
      Value top = yaml ? DataDocuments.yaml(file, bytes) : DataDocuments.json(file, bytes);
      if (!(top instanceof Value.Obj || top instanceof Value.Null)) {
        String reason = "Hiera needs a hash at the top level";
        return Optional.of(new Problem(file, top.at(), "", "", reason, "write keys with values"));
      }
      if (ValueJson.compact(top, MAX_EXPANDED + 1).length() > MAX_EXPANDED) {
        String reason = "aliases expand the file to more than %d MiB".formatted(MAX_EXPANDED >> 20);
        return Optional.of(new Problem(file, top.at(), "", "", reason, "use fewer aliases"));
      }
      if (yaml && !isJson(file, bytes)) {
        RubyYaml.check(file, bytes);
      }
      return Optional.empty();
    } catch (DocumentException e) {
      return Optional.of(e.problem());
    }
  }

  /** The level tries JSON first, whatever the name. */
  private static boolean isJson(String file, byte[] bytes) {
    try {
      Value _ = DataDocuments.json(file, bytes);
      return true;
    } catch (DocumentException e) {
      return false;
    }
  }
}
