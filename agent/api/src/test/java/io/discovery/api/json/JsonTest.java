package io.discovery.api.json;

import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonTest {
  private record Inner(String checkId, @Json.OmitEmpty boolean wan) {}

  private record Outer(
      String id,
      long index,
      BigInteger flags,
      @Json.NullIfEmpty List<Inner> ignoreCheckIds,
      @Json.OmitEmpty Map<String, Integer> counts,
      Optional<String> rules,
      @Nullable Inner inner,
      @Nullable Double millis) {}

  private record Exact(String vendorId, Json.Raw any) implements Json.ExactNames {}

  private static final Outer EMPTY =
      new Outer("", 0, BigInteger.ZERO, List.of(), Map.of(), Optional.empty(), null, null);

  private static String write(Object value) {
    return new String(Json.write(value), StandardCharsets.UTF_8).replace('"', '\'');
  }

  private static byte[] json(String text) {
    return text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void aRecordIsWrittenWithTheNamesOfGoAndReadBack() {
    Outer full =
        new Outer(
            "<a>",
            -1,
            new BigInteger("18446744073709551615"),
            List.of(new Inner("c", true)),
            Map.of("x", 1),
            Optional.of(""),
            new Inner("", false),
            0.5);
    assertEquals(
        "{'ID':'\\u003ca\\u003e','Index':-1,'Flags':18446744073709551615,"
            + "'IgnoreCheckIDs':[{'CheckID':'c','WAN':true}],'Counts':{'x':1},'Rules':'',"
            + "'Inner':{'CheckID':''},'Millis':0.5}",
        write(full));
    assertEquals(full, Json.read(Json.write(full), Outer.class));
  }

  @Test
  void anEmptyValueIsWrittenAsItsComponentSays() {
    assertEquals(
        "{'ID':'','Index':0,'Flags':0,'IgnoreCheckIDs':null,'Inner':null,'Millis':null}",
        write(EMPTY));
  }

  @Test
  void missingAndNullMembersAreEmptyAndUnknownOnesAreSkipped() {
    assertEquals(
        EMPTY, Json.read(json("{'ID':null,'Counts':null,'New':{'ID':['x']}}"), Outer.class));
    assertEquals(List.of(), Json.readList(json("null"), Outer.class));
  }

  @Test
  void rawJsonAndExactNamesStayAsTheyAre() {
    String text = "{'vendorId':'v','any':{'a':[1.50,null]}}";
    assertEquals(text, write(Json.read(json(text), Exact.class)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "null",
        "s3cret",
        "['s3cret']",
        "{'ID':'s3cret'",
        "{} 's3cret'",
        "{'Index':'s3cret'}",
        "{'ID':['s3cret']}",
        "{'IgnoreCheckIDs':[null]}",
        "{'Index':99999999999999999999}"
      })
  void otherTextIsRefusedWithoutBeingQuoted(String text) {
    Exception refusal =
        assertThrows(IllegalArgumentException.class, () -> Json.read(json(text), Outer.class));
    assertLacks(refusal.toString(), "s3cret");
  }

  @Test
  void textForAnotherServiceHasNoEscapesForHtml() {
    assertEquals("[\"<a&b>\\n\"]", Json.text(List.of("<a&b>\n")));
  }
}
