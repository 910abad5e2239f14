package io.discovery.document;

import java.io.Serializable;

/**
 * What is wrong, and what to do about it.
 *
 * @param remedy empty if there is none
 */
public record Diagnosis(String cause, String remedy) implements Serializable {
  /** Both as one sentence. */
  @Override
  public String toString() {
    return remedy.isEmpty() ? cause : cause + "; " + remedy;
  }
}
