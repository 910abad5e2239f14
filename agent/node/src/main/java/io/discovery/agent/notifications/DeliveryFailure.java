package io.discovery.agent.notifications;

import io.discovery.notify.MessageText;

/** A message did not reach a contact. The text has no secret. */
final class DeliveryFailure extends Exception {
  private static final long serialVersionUID = 1L;

  private final boolean permanent;

  /**
   * @param permanent whether the receiver has refused the message, so that a retry is useless
   */
  DeliveryFailure(String why, boolean permanent) {
    super(MessageText.line(why), null, false, false);
    this.permanent = permanent;
  }

  boolean isPermanent() {
    return permanent;
  }
}
