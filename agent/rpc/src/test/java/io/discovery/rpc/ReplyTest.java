package io.discovery.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.rpc.wire.Request;
import org.junit.jupiter.api.Test;

class ReplyTest {
  @Test
  void anUnknownMethodHasItsCodeAndTheWordsForReleasedVersions() {
    Request request = Request.newBuilder().setMethod(999).build();
    Reply reply =
        Reply.invalid(assertThrows(IllegalArgumentException.class, () -> Call.of(request)));
    assertTrue(reply.isUnknownMethod());
    assertEquals("unknown method 999", reply.text());
  }
}
