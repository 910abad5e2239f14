package io.discovery.reservations;

import io.discovery.acl.Reservations;
import io.discovery.api.http.PercentEncoding;
import io.discovery.catalog.acl.AclPolicy;
import io.discovery.catalog.acl.CertificateSelector;
import io.discovery.catalog.acl.Reservation;
import java.util.List;

/** A reservation that no policy has yet. */
record PlannedReservation(Reservation names, CertificateSelector machines) {
  Reservations rules() {
    return new Reservations(
        List.of(AclPolicy.ofFile("planned", "", "", List.of(), machines, "").with(names)));
  }

  /** The parameters of {@link ReservationsEndpoint}, each after an ampersand. */
  String query() {
    return PercentEncoding.repeated("service", names.services())
        + PercentEncoding.repeated("certname", machines.certnames())
        + PercentEncoding.repeated("pp-role", machines.roles())
        + PercentEncoding.repeated("pp-auth-role", machines.authRoles())
        + (names.ownAddress() ? "&own-address" : "");
  }
}
