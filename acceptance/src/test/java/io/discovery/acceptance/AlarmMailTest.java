package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;

/** Tests the control repository's example of a watch, which sends one mail for each change. */
class AlarmMailTest {
  private static final Path HANDLER =
      Path.of("examples", "control-repo", "site-modules", "profile", "files", "discovery-mail");

  private final Path directory = Distribution.directory("alarm-mail");
  private final Path mails = directory.resolve("mails");

  /** Installs a sendmail that stores mails in a file. */
  private void sendmail() throws IOException {
    Path program = directory.resolve("sendmail");
    Files.writeString(program, "#!/bin/sh\ncat >> " + mails + "\n");
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.createFile(mails);
  }

  private String awaitMail(String words) {
    return Eventually.await(
        "a mail that contains " + words, this::mails, all -> all.contains(words));
  }

  private String mails() {
    return TextFiles.read(mails);
  }

  @Test
  void aWatchSendsOneMailWhenAServiceFailsAndOneWhenItRecovers() throws IOException {
    sendmail();
    Path handler = Distribution.BUILT.home().resolve("../../../..").resolve(HANDLER).normalize();
    try (Agent agent = Agent.server(directory).ready()) {
      agent.drop(
          "alarms.json",
          """
          {"watches": [{"type": "checks", "state": "critical", "scope": "cluster",
            "args": ["env", "PATH=%s:/usr/bin:/bin", "ruby", "%s", "ops"]}]}
          """
              .formatted(directory, handler));
      awaitMail("Subject: discovery: nothing is critical\n");
      agent.drop(
          "web.json",
          "{\"service\": {\"name\": \"web\", \"check\": {\"id\": \"page\", \"ttl\": \"1h\"}}}");
      awaitMail("Subject: discovery: critical: web on nodea\n");
      agent.http().put("/v1/agent/check/fail/page?note=still", "").requireSuccess();
      agent.http().put("/v1/agent/check/pass/page", "").requireSuccess();
      String requireSuccess = "nothing is critical\nContent-Type: text/plain; charset=utf-8\n\n";
      Eventually.await(
          "a third mail",
          this::mails,
          all -> all.split("To: ops", -1).length >= 4 && all.endsWith(requireSuccess));
      assertEquals(4, mails().split("To: ops", -1).length);
    }
  }
}
