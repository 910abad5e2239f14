package io.discovery.git;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which keys the files of a commit yield. */
class FileKeysTest extends SyncFixture {
  private static final String BOM = "\ufeff";

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n", BOM + "\r\n"})
  void documentsExpandToTheSameKeysHoweverTheyAreSaved(String saved) throws IOException {
    mapping = EXPANDED;
    Map.of(
            "y.YAML",
                """
                base: &b {x: 1, y: 2}

                d:
                  <<: *b
                  y: yes
                l: [1, "a\\""]
                n:
                t: |
                  a
                  b
                """,
            "j.json", "{\"app::port\": 80.50,\n \"e\": {}, \"o\": {\"b\": true}}\n",
            "p.properties", "# c\\\na.b = x\\\n   y\n\nü: \\u00e4\na=1\na=2\n",
            "empty.yaml", "---\n# nothing\n",
            "comments.yml", "# nothing\n",
            "list.json", "[1]\n")
        .forEach((name, text) ->
            origin.files.put(
                name,
                (saved.startsWith(BOM) ? BOM : "") + text.replace("\n", saved.replace(BOM, ""))));
    origin.files.put("other.txt", "a\r\n");
    assertTrue(commitAndSync(), () -> problem().text());
    assertEquals(
        "{p/j/app::port=80.50, p/j/e={}, p/j/o/b=true, p/list=[1], p/other.txt=a\r\n"
            + ", p/p/a=2, p/p/a.b=xy, p/p/ü=ä, p/y/base/x=1, p/y/base/y=2, p/y/d/x=1, p/y/d/y=yes,"
            + " p/y/l=[1,\"a\\\"\"], p/y/n=, p/y/t=a\n"
            + "b\n"
            + "}",
        store.values().toString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a.yaml | x: 1~  y: secret | 2 | not valid YAML",
        "a.yaml | x: 1~x: secret | 2 | first set in line 1",
        "a.json | {~\"x\": secret} | 2 | ''",
        "a.properties | a=1~b=secret\\u12 | 2 | four hexadecimal digits",
        "a.yaml | a: {b: 1}~a/b: secret | 2 | also set in line 1",
        "a.yaml | x: 1~..: secret | 2 | empty, \".\" or \"..\"",
        "good.json | {~\"x\": \"secret\"} | 2 | also comes from another file",
      })
  void aBrokenFileStopsItsCommitAndIsNamedWithItsLine(
      String file, String text, int line, String why) throws IOException {
    mapping = EXPANDED;
    origin.files.put("good.yaml", "x: 1");
    assertTrue(commitAndSync());
    origin.files.put("new", "1");
    origin.files.put(file, text.replace('~', '\n'));
    assertFalse(commitAndSync());
    assertEquals(Map.of("p/good/x", "1"), store.values());
    assertEquals(
        List.of("file", file, line), List.of(problem().kind(), problem().file(), problem().line()));
    assertContains(problem().text(), why);
    assertLacks(problem().text(), "secret");
  }

  @Test
  void aliasesCannotFillTheMemory() throws IOException {
    mapping = EXPANDED;
    StringBuilder text = new StringBuilder("a: &a " + "x".repeat(400_000) + "\n");
    for (int i = 0; i < 10_000; i++) {
      text.append("k").append(i).append(": *a\n");
    }
    origin.files.put("a.yaml", text.toString());
    assertFalse(commitAndSync());
    assertContains(problem().text(), "expands to more than 16 MiB");
  }

  @Test
  void validateChecksDocumentsThatAreStoredAsTheyAre() throws IOException {
    origin.files.put("a.yaml", "x: [");
    assertTrue(commitAndSync());
    mapping = new GitSettings.Mapping("p/", "", List.of(), false, true, false);
    assertFalse(sync(""));
    origin.files.put("a.yaml", "x: []");
    assertTrue(commitAndSync());
    assertEquals(Map.of("p/a.yaml", "x: []"), store.values());
  }

  @ParameterizedTest
  @ValueSource(strings = {"- a", "text", "expires: 2030-01-01", "at: [2030-01-01 10:00:00 +1]"})
  void aDocumentThatHieraCannotReadStopsItsCommitUnlessItIsOneAlready(String text)
      throws IOException {
    mapping = new GitSettings.Mapping("p/", "", List.of(), false, true, false);
    origin.files.put("common.yaml", "a: 1");
    origin.files.put("other.yaml", text);
    assertTrue(commitAndSync());
    mapping = new GitSettings.Mapping("p/", "", List.of(), false, true, true);
    origin.files.put("other.yaml", text + " # changed");
    assertTrue(commitAndSync());

    origin.files.put("common.yaml", text);
    assertFalse(commitAndSync());
    assertContains(problem().text(), "set \"hiera\" to false");
    assertEquals("a: 1", store.values().get("p/common.yaml"));
    origin.files.put("common.yaml", "expires: '2030-01-01'");
    assertTrue(commitAndSync());
    origin.files.put("new.yaml", text);
    assertFalse(commitAndSync());
  }

  @ParameterizedTest
  @ValueSource(strings = {"dta", "data/a"})
  void aPathThatIsNoDirectoryIsAProblem(String path) throws IOException {
    mapping = new GitSettings.Mapping("p/", path, List.of(), false, false, false);
    origin.files.put("data/a", "1");
    assertFalse(commitAndSync());
    assertEquals("path", problem().kind());
    assertContains(problem().text(), '"' + path + '"');
    assertThrows(SyncFailure.class, () -> new Synchronizer(settings(), store).preview(clone));
    mapping = new GitSettings.Mapping("p/", "data", List.of(), false, false, false);
    assertTrue(sync(""));
    assertEquals(Map.of("p/a", "1"), store.values());
  }

  @Test
  void theRemovalOfTheDirectoryCanBeAcceptedAndIsThenAProblem() throws IOException {
    mapping = new GitSettings.Mapping("p/", "data", List.of(), false, false, false);
    origin.files.put("data/a", "1");
    assertTrue(commitAndSync());
    origin.files.clear();
    origin.files.put("moved/a", "1");
    String commit = origin.commit();
    assertFalse(sync(""));
    assertEquals("waiting", problem().kind());
    assertTrue(problem().text().startsWith("path \"data\" is not a directory"), problem().text());
    assertTrue(sync(commit));
    assertEquals(Map.of(), store.values());
    assertFalse(sync(""));
    assertEquals("path", problem().kind());
  }

  @ParameterizedTest
  @ValueSource(strings = {"logo.png", "a.yaml", "a.properties"})
  void aPointerOfGitLfsStopsItsCommit(String file) throws IOException {
    String pointer =
        "version https://git-lfs.github.com/spec/v1\noid sha256:%s\nsize 12345\n"
            .formatted("4d".repeat(32));
    mapping = EXPANDED;
    origin.files.put("about-lfs.txt", "A pointer:\n" + pointer);
    assertTrue(commitAndSync());
    origin.files.put(file, pointer);
    assertFalse(commitAndSync());
    assertEquals(List.of("file", file), List.of(problem().kind(), problem().file()));
    assertContains(problem().text(), "Git LFS");
    mapping = new GitSettings.Mapping("p/", "", List.of(file), true, false, false);
    assertTrue(sync(""));
    assertEquals(Set.of("p/about-lfs.txt"), store.values().keySet());
  }

  @Test
  void pathAndExcludeSelectTheFiles() throws IOException {
    mapping =
        new GitSettings.Mapping(
            "p/", "data", List.of("*.md", "/tmp/", "!.keep"), false, false, false);
    for (String path :
        List.of(
            "top",
            "data-dev/a",
            "data/a",
            "data/README.md",
            "data/.ci/x",
            "data/.keep",
            "data/tmp/x",
            "data/b/tmp/x")) {
      origin.files.put(path, "");
    }
    assertTrue(commitAndSync());
    assertEquals(Set.of("p/a", "p/.keep", "p/b/tmp/x"), store.values().keySet());
  }
}
