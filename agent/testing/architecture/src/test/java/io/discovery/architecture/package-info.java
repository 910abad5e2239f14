/**
 * The project's rules as tests.
 *
 * <p>ARCHITECTURE.md defines which module may depend on which, and what a core may not use. Tests
 * keep the code consistent with it. This package examines the compiled classes of all modules
 * (ArchUnit: dependencies and purity), all sources (the JDK's parser: size, format and
 * documentation), and all text files (versions and names of a machine). It is a module of its own,
 * so that no other module has to wait for it or for the tests of the simulator.
 *
 * <p>{@code ./test format} formats the sources.
 *
 * <p>Not in this package: rules that need judgement; reviews are for those.
 */
@NullMarked
package io.discovery.architecture;

import org.jspecify.annotations.NullMarked;
