package io.discovery.localstate;

/**
 * The source that declares an id. If several sources declare the same id, the kind that is listed
 * first here takes precedence.
 */
public sealed interface Owner {
  /** The agent itself, which declares the service of a server. */
  record Agent() implements Owner {}

  /** A definition file. The definition exists as long as the file declares it. */
  record File(String path) implements Owner {}

  /** An API client. The registration exists until it is deregistered or a file declares the id. */
  record Api() implements Owner {}
}
