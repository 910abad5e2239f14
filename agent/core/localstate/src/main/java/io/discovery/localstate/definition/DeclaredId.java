package io.discovery.localstate.definition;

/** The id of a service or of a check. Services and checks have separate namespaces. */
public record DeclaredId(Kind kind, String id) {
  /** What the id names. */
  public enum Kind {
    SERVICE,
    CHECK;

    /** The word for it in messages. */
    public String word() {
      return this == SERVICE ? "service" : "check";
    }
  }

  public static DeclaredId service(String id) {
    return new DeclaredId(Kind.SERVICE, id);
  }

  public static DeclaredId check(String id) {
    return new DeclaredId(Kind.CHECK, id);
  }
}
