package io.discovery.reservations;

import io.discovery.acl.Reservations;
import io.discovery.api.http.PercentEncoding;
import io.discovery.catalog.acl.AclPolicy;
import io.discovery.catalog.acl.CertificateSelector;
import io.discovery.catalog.acl.Reservation;
import java.util.List;
import java.util.stream.Collectors;

/** A reservation that no policy has yet. */
record PlannedReservation(Reservation names, CertificateSelector machines) {
  Reservations rules() {
    return new Reservations(
        List.of(AclPolicy.ofFile("planned", "", "", List.of(), machines, "").with(names)));
  }

  /** The parameters of {@link ReservationsEndpoint}, each after an ampersand. */
  String query() {
    return parameters("service", names.services())
        + parameters("certname", machines.certnames())
        + parameters("pp-role", machines.roles())
        + parameters("pp-auth-role", machines.authRoles())
        + (names.ownAddress() ? "&own-address" : "");
  }

  private static String parameters(String name, List<String> values) {
    return values.stream()
        .map(each -> "&" + name + "=" + PercentEncoding.encode(each))
        .collect(Collectors.joining());
  }
}
