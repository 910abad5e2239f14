package io.discovery.catalog.acl;

/** A named set of policies and identities that tokens can share. */
public record AclRole(String id, String name, String description, AclGrants grants) {}
