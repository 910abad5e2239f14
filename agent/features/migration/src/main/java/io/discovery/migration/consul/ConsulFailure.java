package io.discovery.migration.consul;

/** Consul cannot be read. The message says why and what to do; it contains no secret. */
public final class ConsulFailure extends Exception {
  private static final long serialVersionUID = 1L;

  private final int status;

  public ConsulFailure(String message) {
    this(0, message);
  }

  public ConsulFailure(int status, String message) {
    super(message);
    this.status = status;
  }

  /** The HTTP status of Consul's answer; 0 if that is not the cause. */
  public int status() {
    return status;
  }

  /**
   * Whether Consul refuses the name in the path, although it has registered it. It redirects a path
   * with an empty or dotted segment, such as that of the service {@code /app}, and rejects
   * characters that cannot be printed.
   */
  public boolean isOfName() {
    return status / 100 == 3 || status == 400;
  }
}
