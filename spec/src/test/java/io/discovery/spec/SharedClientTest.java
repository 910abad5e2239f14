package io.discovery.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Hiera backend and the fact have exact copies of the HTTP client of the Puppet module. */
class SharedClientTest {
  @ParameterizedTest
  @CsvSource({
    "hiera-backend/lib/puppet_x/discovery_hiera, http client tls lookup",
    "facter-plugin/lib/puppet_x/discovery_facts, http"
  })
  void theCopiesAreUpToDate(String directory, String names) throws IOException {
    for (String name : names.split(" ", -1)) {
      Path source = SpecPaths.MODULE.resolve("lib/puppet_x/discovery/" + name + ".rb");
      Path copy = SpecPaths.MODULE.resolveSibling(directory).resolve(name + ".rb");
      if ("write".equals(System.getProperty("copies"))) {
        Files.writeString(copy, Files.readString(source));
      }
      assertEquals(
          -1,
          Files.mismatch(source, copy),
          copy + " differs: edit " + source + ", and run ./test SharedClientTest -Dcopies=write");
    }
  }
}
