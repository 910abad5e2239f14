package io.discovery.api.model;

/**
 * The last change on a machine before a failure that still lasts. A text is empty if the timeline
 * does not know it.
 *
 * @param failed when the failure began
 * @param changed when the change began
 * @param text one line for people
 */
public record LastChangeJson(String failed, String changed, String text) {
  public static final String PATH = "/v1/timeline/last-change";
}
