package io.discovery.agent.host;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;

/**
 * Calls functions of the Linux C library (JEP 454) and returns the {@code errno} that they leave.
 * Any thread.
 */
public final class CLibrary {
  /** Layout of the first argument of every function, in which the call stores its {@code errno}. */
  public static final StructLayout STATE = Linker.Option.captureStateLayout();

  private static final VarHandle ERRNO =
      STATE.varHandle(MemoryLayout.PathElement.groupElement("errno"));

  private CLibrary() {}

  /**
   * Returns a function by its name. The handle takes a {@link #STATE} before the function's own
   * arguments.
   */
  @SuppressWarnings("restricted") // the launcher enables native access
  public static MethodHandle function(
      String name, FunctionDescriptor descriptor, Linker.Option... more) {
    Linker linker = Linker.nativeLinker();
    SymbolLookup symbols = linker.defaultLookup();
    Linker.Option[] options = new Linker.Option[more.length + 1];
    System.arraycopy(more, 0, options, 1, more.length);
    options[0] = Linker.Option.captureCallState("errno");
    return linker.downcallHandle(symbols.findOrThrow(name), descriptor, options);
  }

  /** Returns the {@code errno} of the last call that was given this state. */
  public static int errno(MemorySegment state) {
    return (int) ERRNO.get(state, 0L);
  }

  /**
   * Wraps what a method handle itself throws. That cannot happen as long as handles are called with
   * their declared types.
   */
  public static IllegalStateException unexpected(Throwable e) {
    return new IllegalStateException("a function of the C library could not be called", e);
  }
}
