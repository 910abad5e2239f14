package io.discovery.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A tenure is written as holder, number, from-until and the delay: {@code a1@0-5+3}. */
class LockExclusivityTest {
  private static List<LockTenure> history(String text) {
    return Arrays.stream(text.split(" ", -1)).map(LockExclusivityTest::tenure).toList();
  }

  private static LockTenure tenure(String word) {
    String[] parts = word.split("[@+-]", -1);
    return new LockTenure(
        parts[0].substring(0, 1),
        Long.parseLong(parts[0].substring(1)),
        Long.parseLong(parts[1]),
        Long.parseLong(parts[2]),
        Long.parseLong(parts[3]));
  }

  @ParameterizedTest
  @CsvSource({
    "one after the other, a1@0-5+0 b2@5-9+0",
    "numbers in between are missing, a1@0-5+0 b7@6-9+0",
    "the answer arrived after the session could have ended, a1@9-5+0 b2@10-12+0",
    "after the full delay, a1@0-5+3 b2@8-9+0",
  })
  void exclusive(String what, String text) {
    assertEquals(List.of(), LockExclusivity.check(history(text)), what);
  }

  @ParameterizedTest
  @CsvSource({
    "two at once, a1@0-5+0 b2@4-9+0, 1 ns too early",
    "the later holder has the lower number, a2@0-5+0 b1@6-9+0, 9 ns too early",
    "two with one number, a1@0-5+0 b1@6-9+0, two tenures have the same number",
    "within the delay, a1@0-5+3 b2@7-9+0, 1 ns too early",
    "while the holder before the last one has it, a1@0-9+0 b2@9-3+0 c3@8-10+0, 1 ns too early",
  })
  void notExclusive(String what, String text, String why) {
    List<String> wrong = LockExclusivity.check(history(text));
    assertEquals(1, wrong.size(), what);
    assertEquals(why, wrong.getFirst().substring(0, why.length()), what);
  }
}
