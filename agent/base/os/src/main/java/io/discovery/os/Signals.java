package io.discovery.os;

import java.lang.reflect.Proxy;
import java.util.function.IntConsumer;

/**
 * Handles signals on which the JDK would otherwise end the process. Without native code this needs
 * {@code sun.misc.Signal}. The class is used by reflection because the compiler warns wherever it
 * is named, and warnings are errors in this project.
 */
public final class Signals {
  private static final int SIGINT = 2;
  private static final int SIG_DFL = 0;

  /** The JDK's exit status after SIGINT. */
  private static final int INTERRUPTED = 130;

  private Signals() {}

  /**
   * Lets SIGINT end the process, although the process was started with this signal ignored. The JDK
   * installs no handler for it while it is ignored.
   *
   * @param exit ends the process with a status
   */
  public static void restoreInterrupt(IntConsumer exit) {
    new CFunction("signal").callLong(SIGINT, SIG_DFL);
    handle("INT", () -> exit.accept(INTERRUPTED));
  }

  /**
   * Calls {@code each} on a thread of the JDK whenever the signal arrives.
   *
   * @param name name of the signal without SIG
   * @throws IllegalStateException if the runtime does not have that class
   */
  public static void handle(String name, Runnable each) {
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      Object callback =
          Proxy.newProxyInstance(
              handler.getClassLoader(),
              new Class<?>[] {handler},
              (proxy, method, arguments) ->
                  switch (method.getName()) {
                    case "handle" -> {
                      each.run();
                      yield null;
                    }
                    case "equals" ->
                        System.identityHashCode(proxy) == System.identityHashCode(arguments[0]);
                    case "hashCode" -> System.identityHashCode(proxy);
                    default -> "signal " + name;
                  });
      Object one = signal.getConstructor(String.class).newInstance(name);
      signal.getMethod("handle", signal, handler).invoke(null, one, callback);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this Java runtime cannot handle SIG" + name, e);
    }
  }
}
