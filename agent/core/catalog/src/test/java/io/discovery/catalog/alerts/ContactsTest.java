package io.discovery.catalog.alerts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.Weights;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ContactsTest {
  @Test
  void textsThatAreUnsafeInAMailHeaderAreNoContacts() {
    String all = "ops, ann@example.org ,,a@example.org\r\nBcc: b@example.org,<c@example.org>";
    Service service =
        new Service(
            "web",
            "web",
            List.of(),
            "",
            80,
            new TreeMap<>(),
            new TreeMap<>(Map.of(Contacts.META, all)),
            Weights.DEFAULT,
            false);
    assertEquals(List.of("ops", "ann@example.org"), Contacts.of(service));
  }

  @Test
  void aChannelIsNoMailAddress() {
    assertTrue(Contacts.isAddress("ann@example.org"));
    assertFalse(Contacts.isAddress("ops"));
  }
}
