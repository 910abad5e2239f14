package io.discovery.expected;

import io.discovery.catalog.WallTimes;
import io.discovery.catalog.expected.Absence;
import io.discovery.catalog.registry.Service;
import io.discovery.document.text.Phrases;
import java.util.List;

/**
 * An instance that a file declares, and whose machine is gone but not retired.
 *
 * @param address that of the instance, or else of its node
 * @param cause what has happened to the machine, such as "is shut down"
 * @param since when it left the catalog
 * @param until when it is no longer expected
 */
record AbsenceJson(
    String node,
    String service,
    String id,
    String address,
    int port,
    List<String> tags,
    String cause,
    String since,
    String until) {
  /** The absent instances that the client may read, by node and id. */
  record Listing(List<AbsenceJson> instances) {
    static Listing of(List<Absence> all, WallTimes times) {
      return new Listing(all.stream().map(each -> AbsenceJson.of(each, times)).toList());
    }
  }

  private static AbsenceJson of(Absence of, WallTimes times) {
    Service service = of.service();
    return new AbsenceJson(
        of.node().name(),
        service.name(),
        service.id(),
        of.instance().effectiveAddress(),
        service.port(),
        service.tags(),
        of.cause().text(),
        Phrases.time(times.of(of.sinceMillis())),
        Phrases.time(times.of(of.untilMillis())));
  }
}
