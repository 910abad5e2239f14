package io.discovery.datacenters;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.federation.Directory;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryFileTest {
  @TempDir private Path data;

  private List<String> run(String datacenter, String... joined) {
    DirectoryFile file = new DirectoryFile(data);
    Directory restored =
        file.restore(
            new Directory(
                datacenter, List.of(), List.of(joined), new TreeMap<>(), new TreeMap<>()));
    file.save(restored);
    return restored.joined();
  }

  @Test
  void joinedDatacentersReturnWithTheRevertOfAWrongDatacenterName() {
    List<String> joined = run("home", "192.0.2.1:8300");
    assertEquals(List.of(), run("wrong"));
    assertEquals(joined, run("home"));
  }
}
