package dev.trimaran.cache.node.lua;

import dev.trimaran.cache.core.model.CommandException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Loads Lua's native library from the class path, once per process. The dynamic linker can only
 * load a file, so the library is first copied to the temporary directory. This fails if that
 * directory is read-only or mounted {@code noexec}. In that case, an in-memory file (Linux only) is
 * tried next, and then the user's home directory.
 */
final class NativeLibrary {

  /** A location from which the dynamic linker may be able to load a library. */
  @FunctionalInterface
  interface Location {
    Foreign.Library load(String name, byte[] library) throws IOException;
  }

  private static final int CLOSE_ON_EXEC = 1;

  private static Foreign.@Nullable Library loaded;

  private NativeLibrary() {}

  /**
   * Loads the library if necessary and returns its symbols.
   *
   * @throws CommandException if the library cannot be loaded on this machine; the message says how
   *     to fix that
   */
  static synchronized Foreign.Library load() {
    if (loaded == null) {
      loaded =
          load(
              List.of(
                  directory(System.getProperty("java.io.tmpdir")),
                  NativeLibrary::fromMemory,
                  directory(System.getProperty("user.home"))));
    }
    return loaded;
  }

  /** Loads the library from the first location that works. */
  static Foreign.Library load(List<Location> locations) {
    String name = name();
    byte[] library = read(name);
    List<String> failures = new ArrayList<>();
    for (Location location : locations) {
      try {
        return location.load(name, library);
      } catch (IOException | IllegalArgumentException e) {
        failures.add(e.toString());
      } catch (IllegalCallerException e) {
        throw failure("native access is denied", "Start Java with --enable-native-access");
      }
    }
    throw failure(
        String.join("; ", failures),
        "Set -Djava.io.tmpdir to a writable directory that is not mounted noexec");
  }

  private static CommandException failure(String reason, String remedy) {
    return new CommandException(
        "ERR scripts cannot run because the Lua library cannot be loaded: %s. %s"
            .formatted(reason, remedy));
  }

  /**
   * Returns the library's file name for this platform. Windows is unsupported, because the Windows
   * build of the library does not export Lua's C API.
   */
  private static String name() {
    String system = System.getProperty("os.name");
    String processor = System.getProperty("os.arch");
    String extension = system.equals("Linux") ? ".so" : system.startsWith("Mac") ? ".dylib" : "";
    String bits =
        switch (processor) {
          case "amd64", "x86_64" -> "64";
          case "aarch64" -> "arm64";
          default -> "";
        };
    if (extension.isEmpty() || bits.isEmpty()) {
      throw new CommandException(
          "ERR scripts run on Linux and macOS with x86-64 or ARM64, not on %s with %s"
              .formatted(system, processor));
    }
    return "liblua51" + bits + extension;
  }

  private static byte[] read(String name) {
    String remedy = "Add party.iroiro.luajava:lua51-platform to the class path";
    try (InputStream in = NativeLibrary.class.getClassLoader().getResourceAsStream(name)) {
      if (in == null) {
        throw failure(name + " is missing", remedy);
      }
      return in.readAllBytes();
    } catch (IOException e) {
      throw failure(e.toString(), remedy);
    }
  }

  /**
   * Returns a {@link Location} that writes the library to a temporary file under the given
   * directory, loads it, and deletes the file.
   */
  static Location directory(String parent) {
    return (name, library) -> {
      Path directory = Files.createTempDirectory(Path.of(parent), "trimaran-lua");
      Path file = directory.resolve(name);
      try {
        return Foreign.Library.load(Files.write(file, library).toAbsolutePath().toString());
      } finally {
        Files.deleteIfExists(file);
        Files.delete(directory);
      }
    };
  }

  /**
   * Loads the library from an anonymous in-memory file. The file descriptor is deliberately left
   * open. The dynamic linker identifies a library by its path, which contains the descriptor
   * number, so that number must not be reused for another library.
   */
  static Foreign.Library fromMemory(String name, byte[] library) throws IOException {
    long function =
        Foreign.Library.standard()
            .find("memfd_create")
            .orElseThrow(() -> new IOException("this system has no memfd_create"));
    MethodHandle create = Foreign.downcall(function, "pi>i");
    int descriptor;
    try (var text = NativeMemory.copyOf(name)) {
      descriptor = (int) create.invokeExact(text.address(), CLOSE_ON_EXEC);
    } catch (Throwable e) {
      throw new IOException("memfd_create cannot be called", e);
    }
    if (descriptor < 0) {
      throw new IOException("memfd_create failed");
    }
    String path = "/proc/self/fd/" + descriptor;
    Files.write(Path.of(path), library);
    return Foreign.Library.load(path);
  }
}
