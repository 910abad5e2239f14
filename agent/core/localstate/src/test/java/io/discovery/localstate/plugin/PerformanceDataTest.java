package io.discovery.localstate.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The performance data that plugins print after the bar. */
class PerformanceDataTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '"',
      value = {
        "PING OK - rta 0.8 ms|rta=0.897ms;20;40;; pl=0%;20;60;;0 # rta 0.897 ms, pl 0.0 %",
        "OK - load average: 0.1|load1=0.100;15;30;0; load5=-1;;; # load1 0.1 , load5 -1.0 ",
        "DISK OK| /=382MB;15264;15269;0;32 /var=218MB;9443;9448 # / 382.0 MB, /var 218.0 MB",
        "OK|'a b = ''c'''=5;; d=1 # a b = 'c' 5.0 , d 1.0 ",
        "OK|time=1.5e-05s;1;2 size=2E+3B # time 1.5E-5 s, size 2000.0 B",
        "OK|rate=1e3 box=5eggs far=1e999 # rate 1000.0 , box 5.0 eggs",
        "OK|time=U rest=1c # rest 1.0 c",
        "OK|nothing here, x=1 x=2 # x 1.0 ",
        "OK|=5 x= y=1,5s # \"\"",
        "OK|'open=1 # \"\"",
        "no bar, x=1 # \"\"",
        "OK| # \"\""
      })
  void measurementsAreReadAfterTheBar(String output, String measurements) {
    assertEquals(measurements.strip(), measurements(output).strip());
  }

  @Test
  void measurementsAfterTheLongTextAreReadToo() {
    assertEquals(
        "a 1.0 , b 2.0 , c 3.0 ", measurements("OK | a=1\nlong text, not=this\nmore | b=2\nc=3\n"));
    assertEquals("b 2.0 ", measurements("OK\nlong text | b=2"));
  }

  @Test
  void theNumberOfMeasurementsIsLimited() {
    String ports =
        IntStream.range(0, 1_000).mapToObj(i -> "p" + i + "=1").collect(Collectors.joining(" "));
    assertEquals(PerformanceData.MAX_MEASUREMENTS, PerformanceData.in("OK|" + ports).size());
  }

  private static String measurements(String output) {
    List<PerformanceData.Measurement> found = PerformanceData.in(output);
    return found.stream()
        .map(each -> each.label() + " " + each.value() + " " + each.unit())
        .collect(Collectors.joining(", "));
  }
}
