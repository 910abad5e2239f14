package io.discovery.gossip.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.discovery.gossip.keys.Key;
import io.discovery.gossip.keys.KeyAnswer;
import io.discovery.gossip.keys.KeyRequest;
import io.discovery.gossip.message.ConflictResponse;
import io.discovery.gossip.message.Coordinate;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.ProtocolVersions;
import io.discovery.gossip.message.SerfMessage;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PayloadsTest {
  private static final Key FIRST = RecordedMessage.KEYRING.keys().getFirst();
  private static final Key SECOND = RecordedMessage.KEYRING.keys().getLast();

  @Test
  void tagsOfASerfMemberAreDecoded() throws MalformedMessage {
    Message.Alive alive = message(Message.Alive.class, "compressed broadcasts with a checksum", 1);

    assertEquals(Map.of("dc", "home", "role", "web"), Payloads.tags(alive.meta()));
  }

  @Test
  void equalTagsHaveEqualBytesInAnyOrder() throws MalformedMessage {
    ArbitraryMessages generator = new ArbitraryMessages(4);
    for (int i = 0; i < 1_000; i++) {
      Map<String, String> tags = generator.tags();
      byte[] meta = Payloads.tags(tags);

      assertEquals(tags, Payloads.tags(meta));
      assertArrayEquals(meta, Payloads.tags(Payloads.tags(meta)));
    }
  }

  @Test
  void anOldMemberHasOnlyARole() throws MalformedMessage {
    assertEquals(Map.of("role", "web"), Payloads.tags("web".getBytes(StandardCharsets.US_ASCII)));
    assertEquals(Map.of("role", ""), Payloads.tags(new byte[0]));
  }

  @Test
  void coordinatesOfASerfMemberAreDecoded() throws MalformedMessage {
    Message.Ack ack = message(Message.Ack.class, "three answers with its coordinate", 0);

    Coordinate coordinate = Payloads.coordinate(ack.payload());

    assertEquals(8, coordinate.vector().length);
    assertEquals(1.5, coordinate.error());
    assertEquals(1e-5, coordinate.height());
    assertArrayEquals(ack.payload(), Payloads.coordinate(coordinate));
  }

  @Test
  void keyRequestsOfSerfAreDecoded() throws MalformedMessage {
    SerfMessage.Query install = query("two key requests, encrypted", 0);
    SerfMessage.Query list = query("two key requests, encrypted", 1);

    assertEquals(
        new KeyRequest.Install(SECOND), Payloads.keyRequest(install.name(), install.payload()));
    assertEquals(new KeyRequest.List(), Payloads.keyRequest(list.name(), list.payload()));
    assertArrayEquals(install.payload(), Payloads.keyRequest(new KeyRequest.Install(SECOND)));
    assertArrayEquals(list.payload(), Payloads.keyRequest(new KeyRequest.List()));
  }

  @Test
  void everyKeyRequestHasItsQuery() throws MalformedMessage {
    for (KeyRequest request :
        List.of(
            new KeyRequest.Install(FIRST),
            new KeyRequest.Use(FIRST),
            new KeyRequest.Remove(FIRST),
            new KeyRequest.List())) {
      assertEquals(
          request, Payloads.keyRequest(Payloads.queryName(request), Payloads.keyRequest(request)));
    }
  }

  @Test
  void keyAnswersOfSerfAreDecoded() throws MalformedMessage {
    SerfMessage.Response some = response("one answers with its keys, encrypted");
    SerfMessage.Response none = response("three answers that it has no keys");

    assertEquals(
        new KeyAnswer(true, "", List.of(FIRST.base64()), FIRST.base64()),
        Payloads.keyAnswer(some.payload()));
    assertEquals(
        new KeyAnswer(false, "Keyring is empty (encryption not enabled)", List.of(), ""),
        Payloads.keyAnswer(none.payload()));
    for (SerfMessage.Response response : List.of(some, none)) {
      assertArrayEquals(
          response.payload(), Payloads.keyAnswer(Payloads.keyAnswer(response.payload())));
    }
  }

  @Test
  void conflictResponsesOfSerfAreDecoded() throws MalformedMessage {
    SerfMessage.Response response = response("one answers with the address");

    ConflictResponse known = Payloads.conflictResponse(response.payload());

    assertEquals("two", known.name());
    assertEquals("127.77.0.2:17946", known.endpoint().toString());
    assertEquals(Map.of("dc", "home", "role", "web"), known.tags());
    assertEquals(1, known.status());
    assertEquals(new ProtocolVersions(1, 5, 2, 2, 5, 5), known.versions());
    assertEquals(
        MessageText.of(known),
        MessageText.of(Payloads.conflictResponse(Payloads.conflictResponse(known))));
  }

  /** A real Serf agent sends nil if it does not know the name. */
  @Test
  void anEmptyConflictResponseIsRefused() {
    byte[] empty = {SerfType.CONFLICT_RESPONSE, (byte) 0xc0};

    assertThrows(MalformedMessage.class, () -> Payloads.conflictResponse(empty));
  }

  private static SerfMessage.Query query(String title, int index) throws MalformedMessage {
    return assertInstanceOf(
        SerfMessage.Query.class, message(Message.User.class, title, index).content());
  }

  private static SerfMessage.Response response(String title) throws MalformedMessage {
    return assertInstanceOf(
        SerfMessage.Response.class, message(Message.User.class, title, 0).content());
  }

  private static <T extends Message> T message(Class<T> type, String title, int index)
      throws MalformedMessage {
    RecordedMessage recorded = RecordedMessage.titled(title);
    List<Message> messages = Packets.unpack(recorded.bytes(), recorded.keyring(), true);
    return assertInstanceOf(type, messages.get(index));
  }
}
