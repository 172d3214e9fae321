package dev.trimaran.base.hosting;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Loads the server and its libraries apart from a program's classes. They come from {@link
 * NestedJars}, unless the program itself has the server, as in Trimaran's source tree and in the
 * {@code trimaran} command. Reuse a loader, so that only the first server pays for loading and
 * compiling the classes.
 */
public final class ServerLoader extends ClassLoader implements LongSupplier {

  private static final String SERVER = "dev/trimaran/server/RunningRoles.class";
  private static final String LOGGING_SERVICE =
      "META-INF/services/org.slf4j.spi.SLF4JServiceProvider";

  /**
   * The libraries look for these classes, and work without them. With the first, gRPC would load
   * native code, for which the JVM prints a warning. With the second, Netty would initialize the
   * Flight Recorder during the first start.
   */
  private static final Set<String> HIDDEN =
      Set.of("io.netty.channel.epoll.Epoll", "jdk.jfr.FlightRecorder");

  /**
   * The parent must not be asked for these packages, because it would return the program's classes.
   */
  private static final Set<String> MODULE_PATH_PACKAGES =
      ModuleLayer.boot().modules().stream()
          .filter(module ->
              module.getClassLoader() != null
                  && module.getClassLoader() != getPlatformClassLoader())
          .flatMap(module -> module.getPackages().stream())
          .collect(Collectors.toSet());

  static {
    registerAsParallelCapable();
  }

  private final ClassLoader program;
  private final String engineDirectory;
  private final List<String> shared;
  private final long heapBytes;
  private final @Nullable NestedJars nested;

  /**
   * Creates a loader.
   *
   * @param owner a class of the calling library. If its package has a subpackage {@code engine},
   *     that subpackage is loaded with the server, and its resource {@code logging-provider} names
   *     the server's SLF4J provider.
   * @param shared the name prefixes of the classes that the server shares with the program
   * @param heapBytes the heap size from which each server derives its limits
   * @throws IOException if the server's jars cannot be extracted; the message suggests a remedy
   */
  public ServerLoader(Class<?> owner, List<String> shared, long heapBytes) throws IOException {
    super("trimaran-servers", getPlatformClassLoader());
    this.program = owner.getClassLoader();
    this.engineDirectory = owner.getPackageName().replace('.', '/') + "/engine/";
    this.shared = List.copyOf(shared);
    this.heapBytes = heapBytes;
    try {
      this.nested = program.getResource(SERVER) == null ? new NestedJars(program) : null;
    } catch (IOException e) {
      throw new IOException(
          ("cannot load the server: %s; check the dependency trimaran-server-jars,"
                  + " and that %s is writable and has free space")
              .formatted(e, System.getProperty("java.io.tmpdir")),
          e);
    }
  }

  /** Returns the value of {@link Hosting#heapBytes} for the classes of this loader. */
  @Override
  public long getAsLong() {
    return heapBytes;
  }

  /**
   * Calls the only public constructor of a class. All calls of the result have this loader as their
   * context class loader.
   *
   * @param type a shared interface that the class implements
   */
  public <T> T create(Class<T> type, String className, Object... arguments) {
    try {
      Object target = loadClass(className).getConstructors()[0].newInstance(arguments);
      return type.cast(
          Proxy.newProxyInstance(
              type.getClassLoader(),
              new Class<?>[] {type},
              (proxy, method, values) -> invoke(target, method, values)));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "cannot create "
              + className
              + "; check that all Trimaran libraries have the same version",
          e);
    }
  }

  private @Nullable Object invoke(Object target, Method method, Object @Nullable [] arguments)
      throws Throwable {
    Thread thread = Thread.currentThread();
    ClassLoader previous = thread.getContextClassLoader();
    thread.setContextClassLoader(this);
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    } finally {
      thread.setContextClassLoader(previous);
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (HIDDEN.contains(name)) {
      throw new ClassNotFoundException(name);
    }
    for (String prefix : shared) {
      if (name.startsWith(prefix)) {
        return Class.forName(name, false, program);
      }
    }
    // The parent is asked only for a package's first class, because each miss costs an exception.
    String packageName = name.substring(0, Math.max(0, name.lastIndexOf('.')));
    if (getDefinedPackage(packageName) == null && !MODULE_PATH_PACKAGES.contains(packageName)) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded != null ? loaded : findClass(name);
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    String file = name.replace('.', '/') + ".class";
    try (InputStream content =
        nested == null || file.startsWith(engineDirectory)
            ? program.getResourceAsStream(file)
            : nested.openClass(file)) {
      if (content == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] bytes = content.readAllBytes();
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  @Override
  protected @Nullable URL findResource(String name) {
    return nested == null || name.startsWith(engineDirectory)
        ? program.getResource(name)
        : nested.find(name).findFirst().orElse(null);
  }

  @Override
  protected Enumeration<URL> findResources(String name) throws IOException {
    if (name.equals(LOGGING_SERVICE)) {
      // Under its usual name, this file would apply to the program too.
      return program.getResources(engineDirectory + "logging-provider");
    }
    return nested == null
        ? program.getResources(name)
        : Collections.enumeration(nested.find(name).toList());
  }
}
