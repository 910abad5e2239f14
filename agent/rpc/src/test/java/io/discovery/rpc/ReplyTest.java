package io.discovery.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.discovery.rpc.wire.Request;
import io.discovery.rpc.wire.Response;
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

  @Test
  void theMessageDecidesOnlyWithoutACode() {
    Response.Builder released =
        Response.newBuilder()
            .setStatus(Reply.Status.REFUSED.code)
            .setBody(ByteString.copyFromUtf8("unknown method 16"));
    assertTrue(Reply.of(released.build()).isUnknownMethod());
    assertFalse(Reply.of(released.setRefusalCode("other").build()).isUnknownMethod());
  }
}
