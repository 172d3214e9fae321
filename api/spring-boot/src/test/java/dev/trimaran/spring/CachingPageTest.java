package dev.trimaran.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.client.api.Codec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.interceptor.LoggingCacheErrorHandler;
import org.springframework.context.annotation.Bean;

/**
 * Compiles the examples of caching in {@code docs/cache/spring.md} that no sample application has.
 */
class CachingPageTest {

  record User(long id, String name, String passwordHash) {}

  interface Users {
    User load(long id);
  }

  static class Examples {
    private final Users users = id -> new User(id, "Ada", "hash");

    record Profile(long id, String name) {}

    @Cacheable("profiles")
    public Profile profile(long id) {
      User user = users.load(id);
      return new Profile(user.id(), user.name()); // omits user.passwordHash()
    }

    @Bean
    Codec<BitSet> bitSetCodec() {
      return Codec.of(BitSet::toByteArray, BitSet::valueOf);
    }

    @Bean
    CachingConfigurer ignoreCacheFailures() {
      return new CachingConfigurer() {
        @Override
        public CacheErrorHandler errorHandler() {
          return new LoggingCacheErrorHandler();
        }
      };
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"Profile", "Codec", "LoggingCacheErrorHandler"})
  void containsTheExampleOfThePage(String keyword) throws IOException {
    String page = Files.readString(Path.of("../../docs/cache/spring.md"));
    String source =
        Files.readString(
            Path.of("src/test/java/" + getClass().getName().replace('.', '/') + ".java"));
    assertThat(Pattern.compile("(?s)```java\n(.*?)```").matcher(page).results())
        .filteredOn(example -> example.group(1).contains(keyword))
        .isNotEmpty()
        .allSatisfy(example -> assertThat(source).containsIgnoringWhitespaces(example.group(1)));
  }
}
