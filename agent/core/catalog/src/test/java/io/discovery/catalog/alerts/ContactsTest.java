package io.discovery.catalog.alerts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Samples;
import io.discovery.catalog.registry.Service;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ContactsTest {
  @Test
  void textsThatAreUnsafeInAMailHeaderAreNoContacts() {
    String all = "ops, ann@example.org ,,a@example.org\r\nBcc: b@example.org,<c@example.org>";
    Service service = Samples.withMeta(Map.of(Contacts.META, all), Samples.service("web"));
    assertEquals(List.of("ops", "ann@example.org"), Contacts.of(service));
  }

  @Test
  void aChannelIsNoMailAddress() {
    assertTrue(Contacts.isAddress("ann@example.org"));
    assertFalse(Contacts.isAddress("ops"));
  }
}
