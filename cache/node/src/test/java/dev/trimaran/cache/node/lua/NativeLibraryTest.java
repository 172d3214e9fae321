package dev.trimaran.cache.node.lua;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cache.core.model.CommandException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Lua loads even if files in the temporary directory cannot be executed. */
final class NativeLibraryTest {

  @TempDir Path directory;

  /** The dynamic linker rejects the file, as it does on a file system mounted noexec. */
  private static NativeLibrary.Location rejecting() {
    return (name, library) -> {
      throw new IllegalArgumentException("Cannot open library: " + name);
    };
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux has memfd_create")
  void loadingFallsBackToAnInMemoryFile() {
    Foreign.Library lua = NativeLibrary.load(List.of(rejecting(), NativeLibrary::fromMemory));

    assertThat(lua.find("lua_newstate")).isPresent();
  }

  @Test
  void theErrorNamesEveryLocationAndTheRemedy() {
    List<NativeLibrary.Location> none =
        List.of(NativeLibrary.directory(directory.resolve("missing").toString()), rejecting());

    assertThatThrownBy(() -> NativeLibrary.load(none))
        .isInstanceOf(CommandException.class)
        .hasMessageContainingAll("missing", "lua51", "-Djava.io.tmpdir", "noexec");
  }
}
