package io.discovery.agent;

/** The product's version. */
public final class Version {
  /** The version that all interfaces report; {@code packaging/version} sets it. */
  public static final String CURRENT = "0.7.0";

  /**
   * The version in the HTTP API. It begins with the version of Consul whose API this one resembles,
   * because clients such as Nomad check it for a minimum version.
   */
  public static final String OF_API = ofApi(CURRENT);

  private Version() {}

  /** {@link #OF_API} of an agent with any version. */
  public static String ofApi(String version) {
    return "1.8.7+discovery." + version;
  }
}
