package dev.trimaran.testcluster;

import dev.trimaran.testcluster.spi.ClusterPlan;
import dev.trimaran.testcluster.spi.Engine;
import dev.trimaran.testcluster.spi.Interceptor;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * Loads the servers and their libraries apart from the test's class path. All clusters of a JVM
 * share one loader, so that only the first cluster pays for loading and compiling the classes.
 */
final class ServerLoader extends URLClassLoader {

  private static final String NESTED_JARS = "META-INF/trimaran/lib/";
  private static final String PACKAGE = "dev.trimaran.testcluster.";
  private static final String LOGGING_SERVICE =
      "META-INF/services/org.slf4j.spi.SLF4JServiceProvider";

  /** The servers' logging backend. Under its usual name, this file would apply to the test too. */
  private static final String OWN_LOGGING = "dev/trimaran/testcluster/engine/logging-provider";

  /**
   * The parent must not be asked for these packages, because it would return the application's
   * classes.
   */
  private static final Set<String> MODULE_PATH_PACKAGES =
      ModuleLayer.boot().modules().stream()
          .filter(module ->
              module.getClassLoader() != null
                  && module.getClassLoader() != getPlatformClassLoader())
          .flatMap(module -> module.getPackages().stream())
          .collect(Collectors.toSet());

  private static @Nullable ServerLoader instance;

  static {
    registerAsParallelCapable();
  }

  private ServerLoader(URL[] jars) {
    super("trimaran-servers", jars, getPlatformClassLoader());
  }

  /** Creates an engine, all of whose calls have this loader as their context class loader. */
  static Engine newEngine(ClusterPlan plan, Interceptor interceptor) {
    try {
      ServerLoader loader = instance();
      Object engine =
          loader
              .loadClass(PACKAGE + "engine.LocalEngine")
              .getConstructor(ClusterPlan.class, Interceptor.class)
              .newInstance(plan, interceptor);
      return (Engine)
          Proxy.newProxyInstance(
              Engine.class.getClassLoader(),
              new Class<?>[] {Engine.class},
              (proxy, method, arguments) -> loader.invoke(engine, method, arguments));
    } catch (IOException | URISyntaxException | ReflectiveOperationException e) {
      throw new IllegalStateException(
          "cannot load the servers of trimaran-testcluster: %s; check the jar, and the free space in %s"
              .formatted(e, System.getProperty("java.io.tmpdir")),
          e);
    }
  }

  private @Nullable Object invoke(Object engine, Method method, Object @Nullable [] arguments)
      throws Throwable {
    Thread thread = Thread.currentThread();
    ClassLoader previous = thread.getContextClassLoader();
    thread.setContextClassLoader(this);
    try {
      return method.invoke(engine, arguments);
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    } finally {
      thread.setContextClassLoader(previous);
    }
  }

  private static synchronized ServerLoader instance() throws IOException, URISyntaxException {
    if (instance == null) {
      URI location = ServerLoader.class.getProtectionDomain().getCodeSource().getLocation().toURI();
      Path self = Path.of(location);
      List<URL> urls = new ArrayList<>();
      for (Path path : Files.isDirectory(self) ? classPath() : extract(self)) {
        urls.add(path.toUri().toURL());
      }
      instance = new ServerLoader(urls.toArray(URL[]::new));
    }
    return instance;
  }

  /** In Trimaran's own source tree, the servers are on the class path instead of in the jar. */
  private static List<Path> classPath() {
    return List.of(System.getProperty("java.class.path").split(File.pathSeparator)).stream()
        .map(Path::of)
        .toList();
  }

  /** Copies the nested jars to temporary files, which are deleted when the JVM exits. */
  private static List<Path> extract(Path self) throws IOException {
    Path directory = Files.createTempDirectory("trimaran-jars-");
    directory.toFile().deleteOnExit();
    List<Path> jars = new ArrayList<>(List.of(self));
    try (var zip = new ZipFile(self.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        if (entry.getName().startsWith(NESTED_JARS) && !entry.isDirectory()) {
          Path jar = directory.resolve(jars.size() + ".jar");
          jar.toFile().deleteOnExit();
          try (InputStream content = zip.getInputStream(entry)) {
            Files.copy(content, jar);
          }
          jars.add(jar);
        }
      }
    }
    return jars;
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (name.startsWith(PACKAGE + "model.") || name.startsWith(PACKAGE + "spi.")) {
      return Class.forName(name, false, ServerLoader.class.getClassLoader());
    }
    if (!MODULE_PATH_PACKAGES.contains(name.substring(0, Math.max(0, name.lastIndexOf('.'))))) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded != null ? loaded : findClass(name);
    }
  }

  @Override
  public Enumeration<URL> findResources(String name) throws IOException {
    return super.findResources(name.equals(LOGGING_SERVICE) ? OWN_LOGGING : name);
  }
}
