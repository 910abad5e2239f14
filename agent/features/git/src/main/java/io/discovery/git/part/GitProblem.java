package io.discovery.git.part;

/**
 * Why the keys of a Git source are not those of its branch. It is replicated, so that every server
 * can show what only the leader can find out.
 *
 * @param kind a word for programs and metrics; a text, so that newer versions can add kinds
 * @param commit the commit that is not applied; empty if the branch could not be fetched
 * @param file path of the file that stops the commit; empty if there is none
 * @param line line in that file; 0 if the problem is with the whole file
 * @param text cause and remedy, without secrets
 */
public record GitProblem(String kind, String commit, String file, int line, String text) {}
