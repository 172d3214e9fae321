package dev.trimaran.server.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class UnreadCacheFilesTest {
  @TempDir Path data;

  private List<String> warnings(String... names) throws IOException {
    for (String name : names) {
      Files.createDirectories(data.resolve(name).getParent());
      Files.writeString(data.resolve(name), name.endsWith("saved") ? "REDIS0011" : "");
    }
    return UnreadCacheFiles.warnings(data, data.resolve("cache"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "dump.rdb",
        "users.acl",
        "cache/redis.rdb",
        "cache/dump.rdb.gz",
        "cache/saved",
        "cache/6379.aof",
        "cache/redis.acl"
      })
  void warnsAboutAMisnamedOrMisplacedFile(String name) throws IOException {
    assertThat(warnings(name)).singleElement().asString().contains(Path.of(name) + " is not read");
  }

  @Test
  void warnsAboutLogDirectoriesUntilTheCacheHasItsOwnFiles() throws IOException {
    assertThat(
            warnings(
                "cache/dump.rdb", "cache/appendonlydir/a.aof", "cache/users.acl", "kv/1.snapshot"))
        .isEmpty();
    assertThat(warnings("appendonlydir/a.aof", "cache/logs/a.manifest")).hasSize(2);
    assertThat(warnings("cache/cache-0000000000000001.log")).isEmpty();
  }

  @Test
  void rejectsADirectoryInPlaceOfTheAclFile() {
    assertThatThrownBy(() -> warnings("cache/users.acl/x")).hasMessageContaining("is a directory");
  }
}
