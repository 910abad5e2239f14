package io.discovery.catalog.alerts;

import io.discovery.catalog.registry.Service;
import java.util.Arrays;
import java.util.List;

/** The contacts of services: mail addresses, and names of the servers' channels. */
public final class Contacts {
  /** Key in the meta of a service; its value has the contacts, separated by commas. */
  public static final String META = "notify_contact";

  /** The name of a channel. */
  public static final String NAME = "[A-Za-z0-9][A-Za-z0-9_.-]{0,63}";

  /** A mail address that is safe in a header and in an SMTP command. */
  public static final String ADDRESS =
      "[A-Za-z0-9_][A-Za-z0-9_.+='&#*?~-]{0,63}@[A-Za-z0-9.-]{1,180}";

  /** Either of them. */
  public static final String ANY = NAME + "|" + ADDRESS;

  private Contacts() {}

  /** The valid contacts of a service. Clients of the API may write any text into its meta. */
  public static List<String> of(Service service) {
    String all = service.meta().get(META);
    return all == null
        ? List.of()
        : Arrays.stream(all.split(",", -1))
            .map(String::strip)
            .filter(each -> each.matches(ANY))
            .toList();
  }

  /** Whether a valid contact is a mail address. */
  public static boolean isAddress(String contact) {
    return contact.indexOf('@') >= 0;
  }
}
