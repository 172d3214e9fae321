package dev.trimaran.base.hosting;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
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
 * the operating system frees the space even after a crash. A jar is copied when a search first
 * reaches it.
 */
final class NestedJars {

  private static final String INDEX = "META-INF/trimaran/server.classpath";

  private final List<Nested> jars = new ArrayList<>();

  /** The jar in which each directory's latest class was found. Some packages span several jars. */
  private final Map<String, JarFile> likelyJars = Collections.synchronizedMap(new HashMap<>());

  NestedJars(ClassLoader program) throws IOException {
    try (InputStream index = open(program, INDEX)) {
      int own = 0; // Trimaran's jars are needed first.
      for (String name : new String(index.readAllBytes(), UTF_8).strip().split(":", -1)) {
        jars.add(name.contains("/trimaran-") ? own++ : jars.size(), new Nested(program, name));
      }
    }
    jars.getFirst().file(); // Reports an unusable temporary directory now.
  }

  private static final class Nested {
    private final ClassLoader program;
    private final String name;
    private @Nullable JarFile file;

    Nested(ClassLoader program, String name) {
      this.program = program;
      this.name = name;
    }

    synchronized JarFile file() throws IOException {
      if (file == null) {
        file = extract(program, name);
      }
      return file;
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
    for (Nested nested : jars) {
      JarFile jar = fileOf(nested);
      if (jar.getEntry(name) instanceof ZipEntry entry) {
        likelyJars.put(directory, jar);
        return jar.getInputStream(entry);
      }
    }
    return null;
  }

  /** Returns the resources with a name, in class path order. */
  Stream<URL> find(String name) {
    return jars.stream()
        .filter(jar -> fileOf(jar).getEntry(name) != null)
        .map(jar -> url(jar, name));
  }

  /** The failure is unchecked, because a missing class would hide its cause, and stay missing. */
  private static JarFile fileOf(Nested jar) {
    try {
      return jar.file();
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot extract "
              + jar.name
              + "; check the free space in "
              + System.getProperty("java.io.tmpdir"),
          e);
    }
  }

  private URL url(Nested nested, String name) {
    JarFile jar = fileOf(nested);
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
          new URI("trimaran-jar", null, "/" + jars.indexOf(nested) + "/" + name, null), handler);
    } catch (IOException | URISyntaxException e) {
      throw new IllegalArgumentException("invalid resource name " + name, e);
    }
  }
}
