package io.discovery.api.filter;

/** An invalid expression; the message names the place, the reason and the remedy. */
public final class FilterException extends Exception {
  private static final long serialVersionUID = 1L;

  FilterException(String message) {
    super(message, null, false, false);
  }
}
