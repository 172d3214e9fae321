package dev.trimaran.base.hosting;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * The jars inside {@code trimaran-server-jars}. They are read as resources, because that jar may
 * itself be nested. Each is copied to a temporary file that is deleted as soon as it is open, so
 * the operating system frees the space even after a crash.
 */
final class NestedJars {

  private static final String INDEX = "META-INF/trimaran/server.classpath";

  private final List<JarFile> jars = new ArrayList<>();

  /** The jar in which each directory's latest class was found. Some packages span several jars. */
  private final Map<String, JarFile> likelyJars = Collections.synchronizedMap(new HashMap<>());

  NestedJars(ClassLoader program) throws IOException {
    try (InputStream index = open(program, INDEX)) {
      for (String name : new String(index.readAllBytes(), UTF_8).strip().split(":", -1)) {
        jars.add(extract(program, name));
      }
    } catch (IOException e) {
      for (JarFile jar : jars) {
        jar.close();
      }
      throw e;
    }
  }

  private static InputStream open(ClassLoader program, String name) throws IOException {
    InputStream content = program.getResourceAsStream(name);
    if (content == null) {
      throw new IOException("the resource " + name + " is missing");
    }
    return content;
  }

  private static JarFile extract(ClassLoader program, String name) throws IOException {
    Path file = Files.createTempFile("trimaran-", ".jar");
    try {
      try (InputStream content = open(program, name);
          var copy = Files.newOutputStream(file)) {
        content.transferTo(copy);
      }
      return new JarFile(
          file.toFile(), false, ZipFile.OPEN_READ | ZipFile.OPEN_DELETE, Runtime.version());
    } catch (IOException e) {
      Files.deleteIfExists(file);
      throw e;
    }
  }

  /** Opens a class file, or returns null. Unlike {@link #find}, it rarely searches all jars. */
  @Nullable InputStream openClass(String name) throws IOException {
    String directory = name.substring(0, name.lastIndexOf('/') + 1);
    JarFile likely = likelyJars.get(directory);
    if (likely != null && likely.getEntry(name) instanceof ZipEntry entry) {
      return likely.getInputStream(entry);
    }
    for (JarFile jar : jars) {
      if (jar.getEntry(name) instanceof ZipEntry entry) {
        likelyJars.put(directory, jar);
        return jar.getInputStream(entry);
      }
    }
    return null;
  }

  /** Returns the resources with a name, in class path order. */
  Stream<URL> find(String name) {
    return jars.stream().filter(jar -> jar.getEntry(name) != null).map(jar -> url(jar, name));
  }

  private URL url(JarFile jar, String name) {
    var handler =
        new URLStreamHandler() {
          @Override
          protected URLConnection openConnection(URL address) {
            return new URLConnection(address) {
              @Override
              public void connect() {}

              @Override
              public InputStream getInputStream() throws IOException {
                return jar.getInputStream(jar.getEntry(name));
              }
            };
          }
        };
    try {
      return URL.of(
          new URI("trimaran-jar", null, "/" + jars.indexOf(jar) + "/" + name, null), handler);
    } catch (IOException | URISyntaxException e) {
      throw new IllegalArgumentException("invalid resource name " + name, e);
    }
  }
}
