package io.discovery.templates;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.api.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The queries of a prefix without a slash; {@link ContentTest} has the keys that it lists. */
class OpenPrefixTest extends LoopFixture {
  /** The ends of a prefix in a URL, with and without the slash. */
  private static final String FOLDER = "web%2F";

  private static final String BEGINNING = "web%22";

  OpenPrefixTest(@TempDir Path data) throws IOException {
    super(data);
  }

  private void keys(String word, String... names) {
    List<Source.Key> keys = Stream.of(names).map(it -> new Source.Key(it, "", false)).toList();
    Source.Found found = new Source.Found(List.of(), keys, "");
    respond(word, 200, Json.write(new Source.Answer(++index, Map.of("p", found))));
    pass(5);
  }

  private Template aPrefixWithoutItsFolder() {
    Template list =
        Declarations.template(
            "'path': '/x', 'content': '{{#p}}{{key}};{{/p}}', 'data': {'p': {'prefix': 'web',"
                + " 'min_keys': 0}}");
    declare(list);
    keys(FOLDER);
    return list;
  }

  @Test
  void aFileIsNotWrittenWhileOnlyOtherKeysBeginWithThePrefix() throws IOException {
    Template list = aPrefixWithoutItsFolder();
    keys(BEGINNING, "web1");
    assertEquals(Optional.empty(), content(list));
    keys(FOLDER, "web/a");
    assertEquals(Optional.of("a;"), content(list));
    assertEquals(1, open().size());
  }

  @Test
  void aPrefixIsItsFolderIfNoMoreIsPermitted() throws IOException {
    Template list = aPrefixWithoutItsFolder();
    respond(BEGINNING, 403, new byte[0]);
    pass(60);
    assertEquals(Optional.of(""), content(list));
    assertEquals(1, open().size());
  }
}
