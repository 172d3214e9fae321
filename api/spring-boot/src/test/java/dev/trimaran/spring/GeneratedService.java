package dev.trimaran.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * Generates and compiles random classes, and a service whose cached methods take and return them. A
 * method builds its result from the number that the test passes, so a stale result is visible.
 */
final class GeneratedService {
  static final int METHODS = 24;

  /**
   * A type, and an expression that creates one of its values from the random generator {@code r}.
   */
  private record Sample(String type, String value) {}

  private static final List<Sample> KEYS =
      samples(
          """
          String | pick(r, "", "@", "?", "\\ud800", "a, b")
          Long | (long) r.nextInt(3)
          BigDecimal | BigDecimal.valueOf(r.nextInt(2), r.nextInt(2))
          Date | new Date(r.nextInt(3))
          DayOfWeek | DayOfWeek.of(r.nextInt(1, 4))
          java.net.URI | java.net.URI.create("urn:a:" + r.nextInt(3))
          Sort | pick(r, Sort.unsorted(), Sort.by("a"), Sort.by("A"), Sort.by("a").descending())
          Pageable | pick(r, Pageable.unpaged(), PageRequest.of(r.nextInt(2), 5, Sort.by("a")))
          Set<Integer> | new LinkedHashSet<>(List.of(r.nextInt(2), r.nextInt(2)))
          Customer | new Customer(pick(r, "a", "A", "b"), r.nextInt())
          """);

  private static final List<Sample> SCALARS =
      samples(
          """
          Double | pick(r, -0.0, Double.NaN, r.nextDouble())
          Object | pick(r, 7, 7L, 7f, (short) 7, '7', "7", new BigDecimal("7.00"), new int[] {7})
          byte[] | new byte[] {-1, (byte) r.nextInt()}
          Date | pick(r, new java.sql.Date(5), java.sql.Timestamp.from(Instant.ofEpochSecond(1, 1)))
          ZonedDateTime | Instant.ofEpochSecond(r.nextInt()).atZone(ZoneId.of("Europe/Berlin"))
          Set<Integer> | new TreeSet<>(List.of(r.nextInt(), r.nextInt())).reversed()
          """);

  private static final List<Sample> CONTAINERS =
      samples(
          """
          List<#> | new ArrayList<#>(List.<#>of(#v, #v))
          List<#> | java.util.stream.Stream.<#>of(#v, null).toList()
          Collection<#> | Collections.<#>unmodifiableCollection(new LinkedList<#>(List.<#>of(#v, #v)))
          Set<#> | new LinkedHashSet<#>(List.<#>of(#v, #v))
          Map<Integer, #> | new HashMap<Integer, #>(Map.<Integer, #>of(r.nextInt(99), #v, -1, #v))
          Map<Month, #> | new EnumMap<Month, #>(Map.<Month, #>of(Month.MAY, #v))
          Optional<#> | (r.nextBoolean() ? Optional.<#>of(#v) : Optional.<#>empty())
          Page<#> | new PageImpl<#>(List.<#>of(#v, #v), PageRequest.of(1, 2), r.nextInt(99))
          Slice<#> | new SliceImpl<#>(List.<#>of(#v, #v), Pageable.unpaged(), r.nextBoolean())
          ResponseEntity<#> | ResponseEntity.status(pick(r, 200, 299)).eTag("a").<#>body(#v)
          """);

  /**
   * In each template, $ is the class, A and B are the types of two fields, and Av and Bv their
   * values.
   */
  private static final List<String> CLASSES =
      List.of(
          """
          public record $(A a, @JsonIgnore B b) {}
          static $ new$(Random r) { return new $(Av, Bv); }
          """,
          """
          public static final class $ {
            private final A a; private final transient B b;
            private $(Random r) { a = Av; b = Bv; }
            public String getA() { return "masked"; }
          }
          static $ new$(Random r) { return new $(r); }
          """,
          """
          public static class $ implements java.io.Serializable { A a; transient int t; }
          static class $Sub extends $ { B b; }
          static $ new$(Random r) {
            $Sub sub = new $Sub(); sub.b = Bv;
            $ one = pick(r, sub, new $()); one.a = Av; one.t = r.nextInt(); return one;
          }
          """,
          """
          public sealed interface $ {}
          record $One(A a) implements $ {}
          record $Two(B b) implements $ {}
          enum $Three implements $ { X {} }
          static $ new$(Random r) { return pick(r, new $One(Av), new $Two(Bv), $Three.X); }
          """,
          """
          public static class $ { Set<$Child> children = new LinkedHashSet<>(); A a; String id; }
          static class $Child { $ parent; B b; public int hashCode() { return parent.id.hashCode(); } }
          static $ new$(Random r) {
            $ parent = new $(); parent.a = Av; parent.id = "id" + r.nextInt();
            $Child child = new $Child(); child.parent = parent; child.b = Bv;
            parent.children.add(child); return parent;
          }
          """);

  private static final String HEADER =
      """
      import com.fasterxml.jackson.annotation.JsonIgnore;
      import java.math.*; import java.time.*; import java.util.*;
      import org.springframework.cache.annotation.*;
      import org.springframework.data.domain.*;
      import org.springframework.http.ResponseEntity;
      public class Service {
        @SafeVarargs static <T> T pick(Random r, T... all) { return all[r.nextInt(all.length)]; }
        public static final class Customer {
          final String id; final int visits;
          Customer(String id, int visits) { this.id = id; this.visits = visits; }
          public boolean equals(Object o) { return o instanceof Customer c && id.equalsIgnoreCase(c.id); }
          public int hashCode() { return 1; }
        }
      """;

  private static final String METHOD =
      """
      public static Object key$(Random r) { return Bv; }
      @Cacheable(cacheNames = CACHE, key = "{$, #p0}", sync = SYNC)
      public A get$(Object key, java.util.function.LongSupplier run) { return put$(key, run); }
      @CachePut(cacheNames = CACHE, key = "{$, #p0}")
      public A put$(Object key, java.util.function.LongSupplier run) {
        Random r = new Random(run.getAsLong()); return Av;
      }
      @CacheEvict(cacheNames = CACHE, key = "{$, #p0}", allEntries = $ == 0)
      public void evict$(Object key, java.util.function.LongSupplier run) {}
      """;

  private final Random random;
  private final List<Sample> classes = new ArrayList<>();
  private final StringBuilder source = new StringBuilder(HEADER);

  GeneratedService(Random random) {
    this.random = random;
    for (int i = 0; i < 2 * CLASSES.size(); i++) {
      append(CLASSES.get(i % CLASSES.size()), "Type" + i, value(), value());
      classes.add(new Sample("Type" + i, "newType" + i + "(r)"));
    }
    for (int i = 0; i < METHODS; i++) {
      String cache = "\"generated" + random.nextInt(METHODS / 2) + "\"";
      append(
          METHOD.replace("CACHE", cache).replace("SYNC", "" + random.nextBoolean()),
          "" + i,
          value(),
          KEYS.get(i % KEYS.size()));
    }
  }

  private static List<Sample> samples(String table) {
    return table
        .lines()
        .map(line -> line.split(" \\| "))
        .map(row -> new Sample(row[0], row[1]))
        .toList();
  }

  private void append(String template, String name, Sample a, Sample b) {
    Map<String, String> texts =
        Map.of("$", name, "A", a.type, "Av", a.value, "B", b.type, "Bv", b.value);
    source.append(
        Pattern.compile("\\$|\\b[AB]v?\\b")
            .matcher(template)
            .replaceAll(found -> Matcher.quoteReplacement(texts.get(found.group()))));
  }

  private Sample value() {
    Sample element =
        pick(!classes.isEmpty() && random.nextBoolean() ? classes : pick(List.of(KEYS, SCALARS)));
    if (random.nextBoolean()) {
      return element;
    }
    Sample container = pick(CONTAINERS);
    return new Sample(
        container.type.replace("#", element.type),
        container.value.replace("#v", element.value).replace("#", element.type));
  }

  private <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  /** Returns a loader of the class {@code Service}. */
  URLClassLoader compile(Path directory) throws IOException {
    return compile(directory, source + "}");
  }

  static URLClassLoader compile(Path parent, String source) throws IOException {
    Path directory = Files.createTempDirectory(parent, "classes");
    Path file = Files.writeString(directory.resolve("Service.java"), source);
    String libraries =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(jar -> jar.matches(".*(spring-(co|data|web)|jackson-annotations|jspecify).*"))
            .collect(Collectors.joining(File.pathSeparator));
    var errors = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, errors, errors, "-proc:none", "-cp", libraries, file.toString());
    assertThat(status).as(errors.toString(UTF_8)).isZero();
    return new URLClassLoader(
        new URL[] {directory.toUri().toURL()}, GeneratedService.class.getClassLoader());
  }
}
