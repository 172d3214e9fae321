package dev.trimaran.spring;

import static dev.trimaran.spring.CacheSamples.PARCEL;
import static dev.trimaran.spring.CacheSamples.SLOT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.trimaran.spring.CacheSamples.Entry;
import dev.trimaran.testcluster.TrimaranCluster;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationContext;
import redis.clients.jedis.Jedis;

/**
 * During a rolling deployment, this build shares its distributed caches with instances of an
 * earlier release. The local cache needs no such test, because its entries never leave the process.
 *
 * <p>{@link #main} wrote each file with the jars of its release on the class path. Each line has a
 * key and its value as the server stores them, separated by a tab. {@code \xHH} stands for a byte.
 */
@Tag("slow")
class ReleasedCacheTest {

  private static final Path RELEASE_0_4 = Path.of("src/test/resources/released/0bab055/cache.txt");

  /** Releases 0.6.0 to 0.8.0 wrote identical files. */
  private static final Path RELEASE_0_5 = Path.of("src/test/resources/released/89e8945/cache.txt");

  private static final Pattern UNPRINTABLE = Pattern.compile("[^ -~]|\\\\");
  private static final Pattern ESCAPE = Pattern.compile("\\\\x(..)");

  /** The caches whose values have the same bytes as in release 0.4.0. */
  private static final Set<String> PLAIN =
      Set.of("keys", "text", "bytes", "longs", "doubles", "decimals", "colors");

  @RegisterExtension
  static final TrimaranCluster CLUSTER =
      TrimaranCluster.builder().cache().timeout(Await.TIMEOUT).build();

  /** Writes the entries of the release on the class path to a file. */
  public static void main(String[] file) throws IOException {
    try (TrimaranCluster started = CLUSTER.start()) {
      Files.write(Path.of(file[0]), write(started, allEntries()));
    }
  }

  @Test
  void readsAllEntriesOfReleases05To08() throws IOException {
    load(RELEASE_0_5);
    application(CLUSTER)
        .run(context -> {
          for (Entry entry : allEntries()) {
            Cache.ValueWrapper found = cache(context, entry).get(entry.key());
            assertThat(found).as("%s", entry).isNotNull();
            assertThat(requireNonNull(found).get())
                .as("%s", entry)
                .usingRecursiveComparison()
                .isEqualTo(entry.value());
          }
          callMethods(context, () -> fail("the method's result was not found in the cache"));
        });
  }

  @Test
  void writesTheSameBytesAsReleases05To08() throws IOException {
    assertThat(write(CLUSTER, allEntries()))
        .containsExactlyElementsOf(Files.readAllLines(RELEASE_0_5));
  }

  @Test
  void readsThePlainEntriesOfRelease04AndMissesTheOthers() throws IOException {
    load(RELEASE_0_4);
    application(CLUSTER)
        .run(context -> {
          for (Entry entry : CacheSamples.entries()) {
            Cache.ValueWrapper found = cache(context, entry).get(entry.key());
            assertThat(found != null).as("%s", entry).isEqualTo(PLAIN.contains(entry.cache()));
            if (found == null) {
              cache(context, entry).put(entry.key(), entry.value());
              found = cache(context, entry).get(entry.key());
            }
            assertThat(requireNonNull(found).get())
                .as("%s", entry)
                .usingRecursiveComparison()
                .isEqualTo(entry.value());
          }
          var misses = new AtomicInteger();
          callMethods(context, misses::incrementAndGet);
          assertThat(misses).hasValue(6);
          callMethods(context, () -> fail("the method's result was not found in the cache"));
        });
  }

  @Test
  void writesTheSameKeysAndPlainValuesAsRelease04() throws IOException {
    assertThat(write(CLUSTER, CacheSamples.entries()))
        .zipSatisfy(
            Files.readAllLines(RELEASE_0_4),
            (line, released) -> {
              if (PLAIN.contains(released.split("/", -1)[2]) || released.endsWith("\t\\xff")) {
                assertThat(line).isEqualTo(released);
              } else {
                // The release removes the first byte, and then finds neither JSON nor UTF-8.
                assertThat(line)
                    .startsWith(released.split("\t", -1)[0] + "\t")
                    .containsAnyOf("\t\\xff\\xc0", "\t\\xff\\xc1");
              }
            });
  }

  private static List<Entry> allEntries() {
    return Stream.concat(CacheSamples.entries().stream(), TypedCacheSamples.entries().stream())
        .toList();
  }

  private static ApplicationContextRunner application(TrimaranCluster cluster) {
    return CacheSamples.application(cluster.redisUri().toString())
        .withUserConfiguration(TypedCacheSamples.Methods.class);
  }

  private static void load(Path file) throws IOException {
    try (Jedis server = connect(CLUSTER)) {
      server.flushAll();
      for (String line : Files.readAllLines(file)) {
        String[] fields = line.split("\t", -1);
        server.set(bytes(fields[0]), bytes(fields[1]));
      }
    }
  }

  private static List<String> write(TrimaranCluster cluster, List<Entry> entries) {
    try (Jedis server = connect(cluster)) {
      server.flushAll();
      application(cluster)
          .run(context -> {
            entries.forEach(it -> cache(context, it).put(it.key(), it.value()));
            callMethods(context, () -> {});
          });
      return server.keys(bytes("*")).stream()
          .map(key -> text(key) + "\t" + text(server.get(key)))
          .sorted()
          .toList();
    }
  }

  private static void callMethods(ApplicationContext context, Runnable onMiss) {
    var methods = context.getBean(CacheSamples.Methods.class);
    assertThat(methods.list(onMiss)).containsExactly(PARCEL);
    assertThat(methods.map(onMiss)).isEqualTo(Map.of(7L, Set.of(SLOT)));
    assertThat(methods.optional(true, onMiss)).contains(SLOT);
    assertThat(methods.optional(false, onMiss)).isEmpty();
    assertThat(methods.loaded(onMiss)).isEqualTo(SLOT);
    assertThat(methods.future(onMiss).join()).isEqualTo(SLOT);
    assertThat(methods.flux(onMiss).collectList().block()).containsExactly(SLOT, SLOT);
  }

  private static Cache cache(ApplicationContext context, Entry entry) {
    return requireNonNull(context.getBean(CacheManager.class).getCache(entry.cache()));
  }

  private static Jedis connect(TrimaranCluster cluster) {
    return new Jedis(cluster.redisUri(), (int) Await.TIMEOUT.toMillis());
  }

  private static String text(byte[] bytes) {
    return UNPRINTABLE
        .matcher(new String(bytes, ISO_8859_1))
        .replaceAll(it -> "\\\\x" + HexFormat.of().toHexDigits((byte) it.group().charAt(0)));
  }

  private static byte[] bytes(String text) {
    return ESCAPE
        .matcher(text)
        .replaceAll(it ->
            Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(it.group(1)))))
        .getBytes(ISO_8859_1);
  }
}
