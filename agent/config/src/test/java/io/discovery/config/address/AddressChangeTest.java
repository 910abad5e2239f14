package io.discovery.config.address;

import static io.discovery.config.address.AddressChange.Action.MOVE;
import static io.discovery.config.address.AddressChange.Action.NONE;
import static io.discovery.config.address.AddressChange.Action.STORE;
import static io.discovery.config.address.Hosts.address;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.config.address.AddressChange.Action;
import io.discovery.config.address.AddressChoice.Choice;
import io.discovery.config.address.AddressChoice.Reason;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AddressChangeTest {
  private static final InterfaceAddress CURRENT = address("eth0 10.0.0.2/24");
  private static final InterfaceAddress LEASE = address("eth0 10.0.0.7/24");
  private static final InterfaceAddress VPN = address("wg0 10.9.0.2/24");

  private AddressChange change = new AddressChange(CURRENT, false, 0);
  private @Nullable InterfaceAddress last = CURRENT;
  private Reason reason = Reason.ROUTE;
  private boolean joined = true;

  private Action at(int second, InterfaceAddress chosen) {
    return change.step(TimeUnit.SECONDS.toNanos(second), new Choice(chosen, reason), last, joined);
  }

  @Test
  void aNewLeaseIsTakenWhenItHasSettled() {
    assertEquals(List.of(NONE, NONE, MOVE), List.of(at(10, LEASE), at(14, LEASE), at(15, LEASE)));
  }

  @Test
  void anAddressThatIsGoneForAMomentStays() {
    assertEquals(List.of(NONE, NONE, STORE), List.of(at(0, VPN), at(25, VPN), at(30, CURRENT)));
    assertEquals(List.of(NONE, NONE, MOVE), List.of(at(35, VPN), at(60, VPN), at(65, VPN)));
  }

  @Test
  void aVirtualIpIsNoNewLease() {
    InterfaceAddress virtual = address("eth0 10.0.0.99/32");
    assertEquals(List.of(NONE, NONE), List.of(at(0, virtual), at(25, virtual)));
  }

  @Test
  void anAgentDoesNotMoveToAnAddressThatTheHostLacks() {
    last = VPN;
    reason = Reason.ABSENT;
    assertEquals(List.of(NONE, NONE), List.of(at(0, VPN), at(9000, VPN)));
  }

  @Test
  void aSubstituteIsGivenUpWhenTheStoredAddressReturns() {
    last = VPN;
    assertEquals(List.of(NONE, NONE, MOVE), List.of(at(0, CURRENT), at(600, VPN), at(605, VPN)));
  }

  @Test
  void aSubstituteIsStoredAfterAnHourAsAMember() {
    last = VPN;
    joined = false;
    assertEquals(NONE, at(4000, CURRENT));
    joined = true;
    assertEquals(List.of(NONE, STORE), List.of(at(7599, CURRENT), at(7600, CURRENT)));
  }

  @Test
  void aFirstChoiceIsCorrectedAndNotStoredBeforeTheJoin() {
    last = null;
    joined = false;
    assertEquals(List.of(NONE, NONE, MOVE), List.of(at(0, CURRENT), at(5, VPN), at(10, VPN)));
    joined = true;
    assertEquals(STORE, at(15, CURRENT));
  }

  @Test
  void aSingleServerNeedsNoJoin() {
    last = null;
    joined = false;
    change = new AddressChange(CURRENT, true, 0);
    assertEquals(STORE, at(0, CURRENT));
  }
}
