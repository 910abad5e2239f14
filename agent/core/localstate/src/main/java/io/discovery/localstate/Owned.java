package io.discovery.localstate;

/** A definition with its owner. */
record Owned<T>(T value, Owner owner) {}
