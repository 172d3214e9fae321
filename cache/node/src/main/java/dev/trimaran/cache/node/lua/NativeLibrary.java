package dev.trimaran.cache.node.lua;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.file.Platform;
import dev.trimaran.cache.core.model.CommandException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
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
  private static final String DIRECTORY_PREFIX = "trimaran-lua";

  /** A function that the DLL exports, whose address shows where the DLL has been loaded. */
  private static final String EXPORTED =
      "Java_party_iroiro_luajava_lua51_Lua51Natives_getRegistryIndex";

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

  /** Loads the library, and returns the function that finds its C functions by name. */
  static Function<String, Optional<Long>> symbols() {
    Foreign.Library library = load();
    if (!Platform.isWindows()) {
      return library::find;
    }
    Map<String, Long> offsets = CoffSymbols.offsets(read(name()));
    long base = library.find(EXPORTED).orElseThrow() - requireNonNull(offsets.get(EXPORTED));
    // Other names, such as realloc, must come from the C library.
    return symbol ->
        Optional.ofNullable(symbol.startsWith("lua") ? offsets.get(symbol) : null)
            .map(offset -> base + offset);
  }

  /** Loads the library from the first location that works. */
  static Foreign.Library load(List<Location> locations) {
    String name = name();
    byte[] library = read(name);
    if (Platform.isWindows() && !CoffSymbols.offsets(library).containsKey(EXPORTED)) {
      throw failure(name + " has no symbol table", "Use version 4.0.2 of lua51-platform");
    }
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
        Files.exists(Path.of("/lib/ld-musl-aarch64.so.1"))
            ? "On Arm, the library needs glibc; use an image that is not based on Alpine"
            : "Set -Djava.io.tmpdir to a writable directory that is not mounted noexec");
  }

  private static CommandException failure(String reason, String remedy) {
    return new CommandException(
        "ERR scripts cannot run because the Lua library cannot be loaded: %s. %s"
            .formatted(reason, remedy));
  }

  /** Returns the library's file name for this platform. */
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
    if (Platform.isWindows() && !bits.isEmpty()) {
      return "lua51" + bits + ".dll";
    }
    if (extension.isEmpty() || bits.isEmpty()) {
      throw new CommandException(
          "ERR scripts run on Linux, macOS and Windows with x86-64 or ARM64, not on %s with %s"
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
   * directory, loads it, and deletes the file. Windows cannot delete a loaded library, so a later
   * process does.
   */
  static Location directory(String parent) {
    return (name, library) -> {
      if (Platform.isWindows()) {
        try (var earlier = Files.newDirectoryStream(Path.of(parent), DIRECTORY_PREFIX + "*")) {
          earlier.forEach(directory -> deleteIfOld(directory.resolve(name).toFile()));
        }
      }
      Path file = Files.createTempDirectory(Path.of(parent), DIRECTORY_PREFIX).resolve(name);
      try {
        return Foreign.Library.load(Files.write(file, library).toAbsolutePath().toString());
      } finally {
        delete(file.toFile());
      }
    };
  }

  /** Another process may be about to load a new file. */
  private static void deleteIfOld(File file) {
    if (file.getParentFile().lastModified() < System.currentTimeMillis() - 60_000) {
      delete(file);
    }
  }

  private static void delete(File file) {
    file.delete();
    file.getParentFile().delete();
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
