package dev.trimaran.cache.node.lua;

import dev.trimaran.cache.core.model.CommandException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.SymbolLookup;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Loads Lua's native library from the class path, once for the process. */
final class NativeLibrary {

  private static @Nullable SymbolLookup loaded;

  private NativeLibrary() {}

  /**
   * The symbols of the library.
   *
   * @throws CommandException where it does not run on this machine; it has the remedy
   */
  static synchronized SymbolLookup load() {
    if (loaded == null) {
      try {
        loaded = unpack(name());
      } catch (IOException | IllegalArgumentException | IllegalCallerException e) {
        throw new CommandException(
            "ERR scripts cannot run, because Lua's library does not load: %s. It needs a directory"
                    .formatted(e.getMessage())
                + " that may hold programs (-Djava.io.tmpdir) and --enable-native-access");
      }
    }
    return loaded;
  }

  /** The library for Windows exports no C API, and is of no use here. */
  private static String name() {
    String system = System.getProperty("os.name");
    String processor = System.getProperty("os.arch");
    String ending = system.equals("Linux") ? ".so" : system.startsWith("Mac") ? ".dylib" : "";
    String bits =
        switch (processor) {
          case "amd64", "x86_64" -> "64";
          case "aarch64" -> "arm64";
          default -> "";
        };
    if (ending.isEmpty() || bits.isEmpty()) {
      throw new CommandException(
          "ERR scripts run on Linux and macOS with x86-64 or ARM64, not on %s with %s"
              .formatted(system, processor));
    }
    return "liblua51" + bits + ending;
  }

  private static SymbolLookup unpack(String name) throws IOException {
    Path directory = Files.createTempDirectory("trimaran-lua");
    Path file = directory.resolve(name);
    try (InputStream in = NativeLibrary.class.getResourceAsStream("/" + name)) {
      if (in == null) {
        throw new IOException("the class path lacks party.iroiro.luajava:lua51-platform");
      }
      Files.copy(in, file);
      return SymbolLookup.libraryLookup(file, Arena.global());
    } finally {
      Files.deleteIfExists(file);
      Files.delete(directory);
    }
  }
}
