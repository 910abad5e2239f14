package io.discovery.acl;

import io.discovery.catalog.acl.AclRule.Level;
import io.discovery.catalog.acl.AclRule.Resource;
import java.util.Locale;

/** A permission that an operation requires. {@code toString} names it in the terms of ACL rules. */
public sealed interface Requirement {
  /** The kind of object. */
  Resource resource();

  /** What is done with it. */
  Level level();

  /** Resource and level without the object, such as {@code key:write}. */
  default String kind() {
    return (resource() + ":" + level()).toLowerCase(Locale.ROOT);
  }

  /** Reading one object. */
  static Requirement read(Resource resource, String name) {
    return new Named(resource, name, Level.READ);
  }

  /** Writing one object. */
  static Requirement write(Resource resource, String name) {
    return new Named(resource, name, Level.WRITE);
  }

  /** Reading all objects of a kind. */
  static Requirement readAll(Resource resource) {
    return new Prefix(resource, "", Level.READ);
  }

  /** One object; the name is empty for {@code acl}, {@code keyring} and {@code operator}. */
  record Named(Resource resource, String name, Level level) implements Requirement {
    @Override
    public String toString() {
      return name.isEmpty() ? kind() : kind() + " on \"" + name + "\"";
    }
  }

  /** All objects whose names begin with the prefix, whether they exist or not. */
  record Prefix(Resource resource, String prefix, Level level) implements Requirement {
    @Override
    public String toString() {
      return kind() + " on the prefix \"" + prefix + "\"";
    }
  }

  /** At least one object. It is checked before a request is read, which then names the object. */
  record Any(Resource resource, Level level) implements Requirement {
    @Override
    public String toString() {
      return kind();
    }
  }

  /**
   * Writing an instance of a service, or one of its checks.
   *
   * @param nodeSuffices whether {@code node:write} allows it as well
   */
  record Instance(String node, String service, boolean nodeSuffices) implements Requirement {
    @Override
    public Resource resource() {
      return Resource.SERVICE;
    }

    @Override
    public Level level() {
      return Level.WRITE;
    }

    @Override
    public String toString() {
      return kind() + " on \"" + service + "\" of node \"" + node + "\"";
    }
  }

  /**
   * Reading the log of an agent and the problems of its files, which other hosts do not see by
   * default.
   */
  record Diagnostics(String node) implements Requirement {
    @Override
    public Resource resource() {
      return Resource.AGENT;
    }

    @Override
    public Level level() {
      return Level.READ;
    }

    @Override
    public String toString() {
      return kind() + " on the log and files of \"" + node + "\"";
    }
  }
}
