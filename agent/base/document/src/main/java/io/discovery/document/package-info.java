/**
 * Documents in JSON, YAML or HCL, with the position of every value, so that an error message can
 * name it.
 *
 * <p>Begin reading with {@link io.discovery.document.Fields}, the API for all readers of
 * definitions, configuration and request bodies.
 *
 * <p><b>Requirements.</b> People and tools write these documents. Every mistake must be reported
 * with line, key, value and remedy. Parsing must not take more memory or time than the size of the
 * document justifies.
 *
 * <p><b>Design.</b> {@link io.discovery.document.JsonDocument} parses a limited number of bytes
 * into a small tree of {@link io.discovery.document.Value}s with positions. {@link
 * io.discovery.document.Fields} reads one object of this tree with typed accessors. It collects
 * every {@link io.discovery.document.Problem} instead of stopping at the first one, and finally
 * reports the keys that were not read. The syntax is RFC 8259; Jackson's streaming parser produces
 * the tokens. Files with a YAML extension become the same values, from the events of SnakeYAML's
 * parser. HCL 1 has a parser of its own ({@link io.discovery.document.HclDocument}).
 *
 * <p><b>Invariants.</b> An object contains a key only once, in whatever spelling. {@code null}
 * counts as absent. A message never contains a refused value in full, and never one that may be a
 * secret. A syntax error quotes no word of the text, because its key is not known.
 *
 * <p><b>Not included:</b> HCL 2, comments in JSON, data binding by reflection, writing of JSON.
 */
@NullMarked
package io.discovery.document;

import org.jspecify.annotations.NullMarked;
