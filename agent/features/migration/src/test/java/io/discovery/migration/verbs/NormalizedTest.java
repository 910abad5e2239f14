package io.discovery.migration.verbs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.discovery.api.json.Json;
import org.junit.jupiter.api.Test;

/** JSON of different versions of Consul. */
class NormalizedTest {
  private static Json.Raw json(String text) {
    return new Json.Raw(text.replace('\'', '"'));
  }

  @Test
  void emptyMembersAreLeftOutAndUnknownOnesStay() {
    assertEquals(
        json("{'New':1,'NodeMeta':{'a':''}}"),
        Normalized.of(json("{'NodeMeta':{'a':''},'Tags':null,'Failover':{'NearestN':0},'New':1}")));
    assertNull(Normalized.of(json("{'Type':'','RemoveEmptyTags':false}")));
  }

  @Test
  void aDurationEqualsItsNanoseconds() {
    assertEquals(
        json("{'Interval':1000000000,'Timeout':'soon'}"),
        Normalized.of(
            json("{'Timeout':'soon','Interval':'1s','TTL':'0s'}"), "Interval", "Timeout", "TTL"));
  }
}
