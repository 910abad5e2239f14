package io.discovery.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.registry.Service;
import io.discovery.localstate.Output;
import io.discovery.localstate.definition.ServiceDefinition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stored registrations are read again, even if the end of the file is damaged. */
class RegistrationStoreTest {
  private final Path data;
  private final Path file;
  private final RegistrationStore store;

  RegistrationStoreTest(@TempDir Path data) {
    this.data = data;
    this.file = data.resolve("registrations.jsonl");
    this.store = new RegistrationStore(data, false);
  }

  private static Output.Storing put(String id, int port) {
    return new Output.Storing.PutService(
        new ServiceDefinition(Service.of(id, id, port), List.of()));
  }

  private List<String> stored() {
    RegistrationStore.Stored stored = new RegistrationStore(data, false).read();
    assertEquals(List.of(), stored.unreadable());
    return stored.services().stream()
        .map(each -> each.service().id() + ":" + each.service().port())
        .toList();
  }

  @Test
  void theLatestChangeOfAnIdCounts() throws IOException {
    store.apply(List.of(put("a", 1), put("b", 1)));
    store.apply(List.of(put("a", 2), new Output.Storing.DropCheck("b")));
    assertEquals(List.of("b:1", "a:2"), stored());
    store.apply(List.of(new Output.Storing.DropService("b")));
    assertEquals(List.of("a:2"), stored());
  }

  @Test
  void aFileWithATornLastLineKeepsAllOthersAndCanBeExtended() throws IOException {
    store.apply(List.of(put("a", 1)));
    long confirmed = Files.size(file);
    store.apply(List.of(put("b", 1)));
    byte[] whole = Files.readAllBytes(file);
    for (int cut = Math.toIntExact(confirmed); cut < whole.length - 1; cut++) {
      Files.write(file, Arrays.copyOf(whole, cut));
      assertEquals(List.of("a:1"), stored());
      new RegistrationStore(data, false).apply(List.of(put("c", 1)));
      assertEquals(List.of("a:1", "c:1"), stored());
    }
  }

  @Test
  void aLineWithoutANewlineIsKeptWhenAnotherIsAppended() throws IOException {
    store.apply(List.of(put("a", 1)));
    Files.writeString(file, "{\"service\": {\"name\": \"mine\", \"id\": \"mine\", \"port\": 7}}");
    store.apply(List.of(put("b", 1)));
    assertEquals(List.of("mine:7", "b:1"), stored());
  }

  @Test
  void linesWithoutIdsAreIdentifiedByTheirNames() throws IOException {
    Files.writeString(
        file,
        """
        {"service": {"name": "one", "port": 1}}
        {"service": {"name": "two", "port": 2}}
        {"service": {"name": "one", "port": 3}}
        """);
    assertEquals(List.of("two:2", "one:3"), stored());
  }

  @Test
  void obsoleteLinesAreRemovedFromTimeToTime() throws IOException {
    for (int i = 0; i < 2500; i++) {
      store.apply(List.of(put("a", i)));
    }
    assertEquals(List.of("a:2499"), stored());
    assertTrue(Files.readAllLines(file).size() < 1100);
  }
}
