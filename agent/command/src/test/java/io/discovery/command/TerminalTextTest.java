package io.discovery.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TerminalTextTest {
  @ParameterizedTest
  @CsvSource({
    "until 2027-01-31T23:30:00Z: why, until 2027-02-01T00:30:00+01:00: why",
    "2027-07-01T10:00:00.250Z, 2027-07-01T12:00:00.250+02:00",
    "backup/2027-01-31T23:30:00Z, backup/2027-01-31T23:30:00Z",
    "2027-01-31T23:30:00Z.tar, 2027-01-31T23:30:00Z.tar",
    "2027-13-31T23:30:00Z, 2027-13-31T23:30:00Z"
  })
  void timesAreShownInTheZone_butNamesStay(String text, String shown) {
    assertEquals(shown, TerminalText.inZone(text, ZoneId.of("Europe/Paris")));
  }

  @Test
  void noCellAndNoPartBeginsALine() {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    for (Columns table : List.of(new Columns(), Columns.plain())) {
      table.row("a\nb");
      table.print(out);
    }
    out.print(StatusText.join(out, "a", "\nb"));
    out.flush();
    assertEquals(Collections.nCopies(3, "a\\u000ab"), text.toString().strip().lines().toList());
  }

  @Test
  void noTextChangesTheDirectionOfItsLine() {
    assertEquals("a\\u202eb\\u2067", TerminalText.of("a%cb%c".formatted(0x202E, 0x2067)));
  }
}
