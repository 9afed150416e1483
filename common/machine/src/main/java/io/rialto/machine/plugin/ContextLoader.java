package io.rialto.machine.plugin;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.Supplier;

/**
 * Runs a jar's code with its class loader as the thread's, where libraries look for their
 * providers. Stateless.
 */
final class ContextLoader {
  @FunctionalInterface
  private interface Work<T, E extends Throwable> {
    T run() throws E;
  }

  private ContextLoader() {}

  /** Constructs an object in that way, and returns a proxy that calls all its methods so. */
  static <T> T wrap(Class<T> type, ClassLoader classes, Supplier<T> constructor) {
    T target = within(classes, constructor::get);
    return type.cast(
        Proxy.newProxyInstance(classes, new Class<?>[] {type}, new Calls(classes, target)));
  }

  /** The class of the object behind such a proxy, or of any other object. */
  static Class<?> classOf(Object object) {
    return Proxy.isProxyClass(object.getClass())
            && Proxy.getInvocationHandler(object) instanceof Calls calls
        ? calls.target().getClass()
        : object.getClass();
  }

  private record Calls(ClassLoader classes, Object target) implements InvocationHandler {
    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
      try {
        return within(classes, () -> method.invoke(target, arguments));
      } catch (InvocationTargetException thrown) {
        throw thrown.getCause();
      }
    }
  }

  private static <T, E extends Throwable> T within(ClassLoader classes, Work<T, E> work) throws E {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(classes);
    try {
      return work.run();
    } finally {
      thread.setContextClassLoader(before);
    }
  }
}
