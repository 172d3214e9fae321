package dev.trimaran.cache.node.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cache.node.clients.RunningCache;
import dev.trimaran.cache.node.differential.RedisProcess.Program;
import dev.trimaran.cache.node.model.CacheConfig;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Imports files that real servers have written, and compares the result with those servers. */
@Tag("slow")
final class RedisFilesIT {

  private static final String LIBRARY =
      "#!lua name=lib\nredis.register_function('one', function() return 1 end)";

  enum Format {
    SNAPSHOT("no", "yes"),
    LOG("yes", "yes"),
    LOG_OF_COMMANDS("yes", "no");

    private final String appendOnly;
    private final String preamble;

    Format(String appendOnly, String preamble) {
      this.appendOnly = appendOnly;
      this.preamble = preamble;
    }
  }

  @TempDir Path directory;

  static Stream<Object[]> sources() {
    return Stream.of(Program.values())
        .flatMap(program -> Stream.of(Format.values()).map(each -> new Object[] {program, each}));
  }

  private RedisProcess start(Program program, Format format) throws IOException {
    RedisProcess.assumeInstalled(program);
    return RedisProcess.start(
        program,
        directory,
        "--appendonly",
        format.appendOnly,
        "--aof-use-rdb-preamble",
        format.preamble,
        "--appendfsync",
        "always",
        "--list-compress-depth",
        "1");
  }

  private static Answer run(RespConnection connection, String... words) {
    Answer answer = connection.call(words);
    assertThat(answer.error()).as(answer.readable()).isFalse();
    return answer;
  }

  private static void fill(RespConnection redis, String prefix) throws IOException {
    Path script = Path.of("src/test/resources/import/every-encoding.lua");
    run(redis, "EVAL", Files.readString(script), "0", prefix);
  }

  private static void rewriteLog(RespConnection redis) {
    run(redis, "BGREWRITEAOF");
    Await.until(
        "the log is rewritten",
        () -> run(redis, "INFO", "persistence").string().contains("aof_rewrite_in_progress:0"));
  }

  @ParameterizedTest
  @MethodSource("sources")
  void everyTypeAndEncodingIsImported(Program program, Format format) throws IOException {
    try (RedisProcess redis = start(program, format);
        RespConnection source = new RespConnection(redis.address())) {
      fill(source, "base:");
      run(source, "FUNCTION", "LOAD", LIBRARY);
      if (format != Format.SNAPSHOT) {
        rewriteLog(source);
      }
      fill(source, "tail:");
      run(source, "XADD trimmed MAXLEN ~ 5 LIMIT 9 1-1 LIMIT 1".split(" "));
      run(source, "XTRIM trimmed MINID ~ 2 LIMIT 9".split(" "));
      run(source, "XADD trimmed LIMIT 0 MINID ~ 1 2-1 LIMIT 2".split(" "));
      run(
          source,
          "EVAL",
          "redis.call('RESTORE-ASKING', 'moved', 0, redis.call('DUMP', 'trimmed'))",
          "0");
      if (program == Program.REDIS_8) {
        run(source, "INCREX limit BYINT 9 UBOUND 5 SATURATE PXAT 4102444800000".split(" "));
        run(source, "XGROUP CREATE trimmed workers 0".split(" "));
        run(source, "XREADGROUP GROUP workers first STREAMS trimmed >".split(" "));
        run(source, "XACKDEL trimmed workers ACKED IDS 1 1-1".split(" "));
        run(source, "XDELEX trimmed DELREF IDS 1 2-1".split(" "));
        run(source, "RESTORE", "unchecked", "0", "\0\1a\n" + "\0".repeat(9));
        run(source, "HPEXPIREAT tail:smallttls 4102444800009 FIELDS 1 field1".split(" "));
        run(source, "HPEXPIREAT tail:smallttls 4102444800000 FIELDS 1 field1 LT".split(" "));
      }
      if (format == Format.SNAPSHOT) {
        run(source, "SAVE");
      }

      try (FileDisk disk = FileDisk.open(directory, "test");
          RunningCache cache = RunningCache.start(disk, CacheConfig.Durability.NONE);
          RespConnection target = new RespConnection(cache.address())) {
        ServerContents expected = ServerContents.of(redis.address());
        assertThat(expected.entries()).hasSizeGreaterThan(50);
        assertThat(
                expected.compare(ServerContents.of(cache.address()), 0, new ExpectedDifferences()))
            .isEmpty();
        assertThat(run(target, "FCALL", "one", "0").string()).isEqualTo("1");
        for (String key :
            List.of("base:smallttls", "base:largettls", "tail:smallttls", "tail:largettls")) {
          assertThat(
                  run(target, "HPEXPIRETIME", key, "FIELDS", "3", "field1", "field2", "field3")
                      .leaves())
              .isEqualTo(
                  program == Program.REDIS_7
                      ? List.of("-1", "-1", "-1")
                      : List.of("4102444800000", "-1", "4102444800005"));
        }
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void theAclFileIsImported(Program program) throws IOException {
    RedisProcess.assumeInstalled(program);
    Path file = Files.createFile(directory.resolve("users.acl"));
    try (RedisProcess redis = RedisProcess.start(program, directory, "--aclfile", file.toString());
        RespConnection source = new RespConnection(redis.address())) {
      run(source, "ACL", "SETUSER", "app", "on", ">secret", "~app:*", "+@read", "(+set ~own:*)");
      for (String command : run(source, "COMMAND", "LIST").leaves()) {
        run(source, "ACL", "SETUSER", "all-but-" + command, "+@all", "-" + command);
      }
      for (String category : run(source, "ACL", "CAT").leaves()) {
        run(source, "ACL", "SETUSER", "only-" + category, "+@" + category);
      }
      run(source, "ACL", "SAVE");
    }
    try (FileDisk disk = FileDisk.open(directory, "test");
        RunningCache cache = RunningCache.start(disk, CacheConfig.Durability.NONE);
        RespConnection target = new RespConnection(cache.address())) {
      run(target, "AUTH", "app", "secret");
      run(target, "SET", "own:1", "a");
      assertThat(target.call("SET", "app:1", "a").readable()).contains("NOPERM");
    }
  }

  @ParameterizedTest
  @EnumSource(Format.class)
  void importsRedis8StreamsAndReportsArraysAsUnsupported(Format format) throws IOException {
    try (RedisProcess redis = start(Program.REDIS_8, format);
        RespConnection source = new RespConnection(redis.address())) {
      run(source, "XADD", "jobs", "IDMP", "producer", "job1", "*", "a", "b");
      run(source, "XADD", "jobs", "9999999999999-1", "a", "b");
      run(source, "XGROUP", "CREATE", "jobs", "workers", "0");
      run(source, "XREADGROUP", "GROUP", "workers", "first", "STREAMS", "jobs", ">");
      run(source, "ARSET", "sparse", "5", "text", "7", "1.5", "a longer text than fits inline");
      if (format == Format.SNAPSHOT) {
        run(source, "XNACK", "jobs", "workers", "FAIL", "IDS", "1", "9999999999999-1");
        run(source, "SAVE");
      } else if (format == Format.LOG_OF_COMMANDS) {
        rewriteLog(source);
      }
      try (FileDisk disk = FileDisk.open(directory, "test")) {
        assertThatThrownBy(() -> RunningCache.start(disk, CacheConfig.Durability.NONE).close())
            .hasMessageContainingAll("'sparse'", "--cache-import-skip-unsupported");
      }
      try (FileDisk disk = FileDisk.open(directory, "test");
          RunningCache cache = RunningCache.startSkippingUnsupported(disk);
          RespConnection target = new RespConnection(cache.address())) {
        assertThat(run(target, "KEYS", "*").leaves()).containsExactly("jobs");
        assertThat(run(target, "XPENDING", "jobs", "workers").leaves()).startsWith("2");
      }
    }
  }
}
