package io.discovery.spec;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The guard's validation of configuration files, with the real programs. */
@Tag("extended")
class ValidatorsTest {
  @Test
  void haproxyPostgresqlAndCommandsValidate() throws IOException, InterruptedException {
    RspecTest.suiteWithPuppet("validators", "--tag=~web");
  }

  @Test
  @Tag("release")
  void nginxAndApacheValidate() throws IOException, InterruptedException {
    RspecTest.suiteWithPuppet("validators", "--tag=web");
  }
}
