package io.discovery.catalog.registry;

/** How many instances of a service may be unavailable at once, as its definitions say it. */
public final class MaxUnavailable {
  /**
   * Key in the meta of services for the limit. The lowest limit of all instances applies; without
   * the key, that of an instance is 1.
   */
  public static final String KEY = "max_unavailable";

  /** A number of instances, or a percentage of them. */
  public static final String LIMIT = "[1-9][0-9]{0,5}|(?:[1-9][0-9]?|100)%";

  /** The highest number that {@link #LIMIT} matches. */
  public static final int MAX_LIMIT = 999_999;

  private MaxUnavailable() {}
}
