package io.discovery.acl;

/**
 * The permissions of one request.
 *
 * @param permitted what an enforcing agent allows
 * @param effective what this agent allows: more than {@code permitted} if it is permissive
 * @param accessor accessor id of the request's token, or empty
 * @param mayBootstrap whether the client may create the first token, for which it cannot have one
 */
public record Grant(
    Permissions permitted, Permissions effective, String accessor, boolean mayBootstrap) {
  /** Allows nothing. */
  public static final Grant NOTHING =
      new Grant(Permissions.BuiltIn.NONE, Permissions.BuiltIn.NONE, "", false);
}
