package io.discovery.simulator;

import io.discovery.raft.log.Disk;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/** A disk that omits one effect, as if the log had not requested it. */
record LossyDisk(Object real, String prefix, Effect omitted) implements InvocationHandler {
  /** The effects that can be omitted, each with the method that has it. */
  enum Effect {
    SYNC("sync"),
    SYNC_OF_NAMES("syncNames"),
    TRUNCATION("truncate"),
    FAILURE_OF_SYNC("");

    final String method;

    Effect(String method) {
      this.method = method;
    }
  }

  /** Only the files whose names have the prefix lose their effects. */
  static Disk of(Disk disk, String prefix, Effect omitted) {
    return (Disk) new LossyDisk(disk, prefix, omitted).as(Disk.class);
  }

  private Object as(Class<?> type) {
    return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this);
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    try {
      Object result =
          method.getName().equals(omitted.method) ? null : method.invoke(real, arguments);
      return result instanceof Disk.Handle file && arguments[0].toString().startsWith(prefix)
          ? new LossyDisk(file, prefix, omitted).as(Disk.Handle.class)
          : result;
    } catch (InvocationTargetException e) {
      boolean ofSync = method.getName().equals("sync") && e.getCause() instanceof IOException;
      if (ofSync && omitted == Effect.FAILURE_OF_SYNC) {
        return null;
      }
      throw e.getTargetException();
    }
  }
}
