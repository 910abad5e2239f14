package io.discovery.config.keys;

import io.discovery.document.Fields;

/**
 * The key {@code unix_sockets}.
 *
 * @param user name or number; empty for the agent's own
 * @param group the same
 * @param mode bits of chmod(2)
 */
public record SocketPermissions(String user, String group, int mode) {
  /** Connecting requires write permission, which the usual umask denies to the group. */
  static final SocketPermissions DEFAULT = new SocketPermissions("", "", 0660);

  private static final int OCTAL = 8;

  /** Adopts the settings of one more source. */
  static SocketPermissions read(Fields fields, SocketPermissions before) {
    String mode = fields.text("mode", "");
    boolean valid = mode.matches("0*[0-7]{1,4}");
    if (!valid && !mode.isEmpty()) {
      fields.notice(
          "mode", "is not an octal mode, and is ignored", "write a mode such as \"0600\"");
    }
    return new SocketPermissions(
        fields.text("user", before.user),
        fields.text("group", before.group),
        valid ? Integer.parseInt(mode, OCTAL) : before.mode);
  }
}
