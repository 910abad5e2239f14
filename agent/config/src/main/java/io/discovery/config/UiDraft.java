package io.discovery.config;

import io.discovery.document.Fields;
import java.util.List;

/** The settings of the web page, while they are read. */
final class UiDraft {
  private static final int HIGHEST_PORT = 65_535;

  private boolean enabled = true;
  private String directory = "";
  private boolean showValues;
  private String address = "";
  private int port = -1;

  void read(Fields fields) {
    enabled = fields.bool("ui", enabled);
    directory = fields.text("ui_dir", directory);
    Fields settings = fields.child("ui_config");
    if (settings != null) {
      enabled = settings.bool("enabled", enabled);
      directory = settings.text("dir", directory);
      showValues = settings.bool("show_values", showValues);
      IgnoredKeys.accept(settings);
      settings.finish();
    }
  }

  void readAddress(Fields addresses) {
    address = addresses.text("ui", address);
  }

  void readPort(Fields ports) {
    port = Math.toIntExact(ports.integer("ui", port, -1, HIGHEST_PORT));
  }

  AgentConfig.Ui finish(String bindAddress) throws ConfigException {
    List<String> on = ConfigDraft.words(address.isBlank() ? bindAddress : address);
    // As in Consul, a directory turns the page on.
    return new AgentConfig.Ui(
        enabled || !directory.isEmpty(),
        showValues,
        Addresses.http("addresses.ui", port < 0 ? List.of() : on, port),
        port);
  }
}
