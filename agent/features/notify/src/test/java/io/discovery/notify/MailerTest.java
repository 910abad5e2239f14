package io.discovery.notify;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.document.secret.Secret;
import io.discovery.notify.NotifySettings.Encryption;
import io.discovery.notify.part.AlertMessage;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Dialogues that RFC 5321 and RFC 4954 allow. In the replies, {@code ~} is a line break. */
class MailerTest {
  private static final String TRANSACTION = "250 ok,250 ok,354 go on,250 ok,221 bye";

  private final List<String> commands = new CopyOnWriteArrayList<>();
  private final List<String> text = new CopyOnWriteArrayList<>();
  private final List<String> dialogue = new ArrayList<>();

  /** The server gives these replies in order, and then closes the connection. */
  private void send(String user, Encryption encryption, String replies)
      throws IOException, DeliveryFailure {
    try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Thread.ofVirtual().start(() -> serve(listener, replies));
      Secret password = Secret.of(user.isEmpty() ? "" : "s3cr3t");
      var smtp =
          new NotifySettings.Smtp(
              "127.0.0.1", listener.getLocalPort(), encryption, "", user, password);
      String body = ".\n" + "x".repeat(2000) + "\n";
      var message =
          new AlertMessage("1", "1", "problem", "urgent", List.of(), 0, 0, "ä", body, List.of());
      new Mailer("a", "dc").send(smtp, message, "ops@example.lan", dialogue::add);
    }
  }

  private void serve(ServerSocket listener, String replies) {
    try (Socket client = listener.accept()) {
      var in =
          new BufferedReader(
              new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
      for (String reply : replies.split(",", -1)) {
        String lines = reply.replace("~", "\r\n") + "\r\n";
        client.getOutputStream().write(lines.getBytes(StandardCharsets.UTF_8));
        String line = in.readLine();
        while (reply.startsWith("354") && line != null && !line.equals(".")) {
          text.add(line);
          line = in.readLine();
        }
        commands.add(String.valueOf(line));
      }
    } catch (IOException e) {
      // The client has given up, which the test sees.
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "replies without a text | 220,250,250,250,354,250,221",
        "several lines | 220-a~220 b,250-a~250,250-a~250 b,250 ok,354 go on,250-a~250,221 bye",
        "no EHLO | 220 a,502 what,250 a," + TRANSACTION,
        "a forwarded recipient | 220 a,250 a,250 ok,251 will forward,354 go on,250 ok,221 bye",
        "no reply to QUIT | 220 a,250 a,250 ok,250 ok,354 go on,250 ok",
      })
  void aMailIsDeliveredWith(String what, String replies) throws Exception {
    send("", Encryption.NONE, replies);
    assertEquals("EHLO [127.0.0.1]", commands.getFirst(), what);
    assertTrue(text.contains("..") && text.contains("Message-ID: <1@dc.discovery>"), what + text);
    assertTrue(text.stream().allMatch(line -> line.matches("\\p{ASCII}{0,998}")), what + text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "AUTH XOAUTH2 LOGIN PLAIN | 235 ok | PLAIN",
        "auth plain | 235 | PLAIN",
        "AUTH XOAUTH2 LOGIN | 334 VXNlcm5hbWU6,334 UGFzc3dvcmQ6,235 ok | LOGIN",
        "AUTH XOAUTH2 CRAM-MD5 | 334 PDFAYT4=,235 ok | CRAM-MD5",
      })
  void theLoginUsesOneMechanismForPasswords(String offer, String replies, String mechanism)
      throws Exception {
    send("u", Encryption.NONE, "220 a,250-a~250 " + offer + "," + replies + "," + TRANSACTION);
    assertEquals(
        List.of(mechanism),
        commands.stream()
            .filter(it -> it.startsWith("AUTH"))
            .map(it -> it.split(" ", -1)[1])
            .toList());
    for (String line : dialogue) {
      assertTrue(
          line.matches("<.*|> ((EHLO|MAIL|RCPT|DATA|QUIT).*|AUTH \\S+|.*\\(hidden\\))"), line);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "NONE | 554 go away | answered the connection with: 554 go away",
        "NONE | 220 a,250 a,221 bye | offers no login",
        "NONE | 220 a,250-a~250 AUTH XOAUTH2 | No authentication mechanisms",
        "STARTTLS | 220 a,250-a~250 AUTH PLAIN | does not support STARTTLS",
        "STARTTLS | 220 a,250-a~250-AUTH PLAIN~250 starttls,454 no | answered STARTTLS with: 454",
      })
  void neitherPasswordNorMailIsSentAfter(Encryption encryption, String replies, String why) {
    DeliveryFailure failure =
        assertThrows(DeliveryFailure.class, () -> send("u", encryption, replies));
    assertContains(failure.logText(), why);
    assertFalse(failure.isRefusal());
    assertTrue(commands.stream().noneMatch(it -> it.matches("(AUTH|MAIL).*")), "" + commands);
  }

  @Test
  void aRefusedPasswordIsNotTriedAgainAndNotQuoted() {
    String replies = "220 a,250-a~250 AUTH PLAIN LOGIN,535 not s3cr3t,535 no";
    String why =
        assertThrows(DeliveryFailure.class, () -> send("u", Encryption.NONE, replies)).logText();
    assertTrue(why.endsWith("answered AUTH with: 535 not <hidden>"), why);
    assertFalse(commands.contains("AUTH LOGIN") || dialogue.toString().contains("s3cr3t"));
  }

  @Test
  void aMailWithoutItsFinalReplyIsNotDelivered() {
    String replies = "220 a,250 a,250 ok,250 ok,354 go on";
    assertThrows(DeliveryFailure.class, () -> send("", Encryption.NONE, replies));
  }

  @Test
  void anEndlessReplyIsCut() {
    String replies = "220-a~".repeat(300_000);
    String why =
        assertThrows(DeliveryFailure.class, () -> send("", Encryption.NONE, replies)).logText();
    assertContains(why, "more than 1 MiB");
  }

  @ParameterizedTest
  @CsvSource({
    "a.example.lan, 192.0.2.1, a.example.lan",
    "a, 192.0.2.1, [192.0.2.1]",
    "192.0.2.7, 192.0.2.1, [192.0.2.1]",
    "a-.lan, 2001:db8::1, [IPv6:2001:db8:0:0:0:0:0:1]",
  })
  void theClientHasAFullNameOrAnAddressLiteral(String node, String local, String name) {
    assertEquals(name, SmtpSocket.clientName(node, InetAddress.ofLiteral(local)));
  }
}
