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
  private static final int EVERYDAY_METHODS = 24;

  /** The instances that must have a hit whenever the default cache has one, strictest first. */
  enum Hits {
    EVERYWHERE,
    /** No declaration mentions the value's class, so another instance may not know it. */
    ON_WRITER,
    OPTIONAL;

    Hits weaker(Hits other) {
      return compareTo(other) > 0 ? this : other;
    }
  }

  /** The get, put and evict methods for one type of key and value. */
  record Methods(String kind, String cache, Hits hits, boolean evictsAll) {}

  /**
   * A type, and an expression that creates one of its values from the random generator {@code r}.
   */
  private record Sample(String type, String value, Hits hits) {}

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
          Object | pick(r, 7, 7L, 7f, (short) 7, '7', "7", new BigDecimal("7.00"), new int[] {7}) | ON_WRITER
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
          Set<#> | Set.<#>of(#v)
          Map<#, Long> | new HashMap<#, Long>(Map.<#, Long>of(#v, 1L))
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
            private final A a; private final B b;
            private $(Random r) { a = Av; b = Bv; }
            public String getA() { return "masked"; }
          }
          static $ new$(Random r) { return new $(r); }
          """,
          """
          public static class $ implements java.io.Serializable { A a; int t; }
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
      import com.google.common.collect.*;
      import com.google.protobuf.Int32Value;
      import java.io.*; import java.math.*; import java.time.*; import java.util.*;
      import org.springframework.cache.annotation.*;
      import org.springframework.cache.interceptor.SimpleKey;
      import org.springframework.data.domain.*;
      import org.springframework.http.ResponseEntity;
      public class Service {
        final org.springframework.cache.CacheManager caches;
        public Service(org.springframework.cache.CacheManager caches) { this.caches = caches; }
        record FirstClaim() {}
        record SecondClaim() {}
        @SafeVarargs static <T> T pick(Random r, T... all) { return all[r.nextInt(all.length)]; }
        public static final class Customer {
          final String id; final int visits;
          Customer(String id, int visits) { this.id = id; this.visits = visits; }
          public boolean equals(Object o) { return o instanceof Customer c && id.equalsIgnoreCase(c.id); }
          public int hashCode() { return 1; }
        }
      """;

  private static final String SHARED_METHODS =
      """
      public static Object key$(Random r) { return Bv; }
      public static A value$(long version) { Random r = new Random(version); return Av; }
      @CacheEvict(cacheNames = CACHE, key = "{$, #p0}", allEntries = ALL)
      public void evict$(Object key, long version, Runnable miss) {}
      """;

  private static final String ANNOTATED =
      """
      @Cacheable(cacheNames = CACHE, key = "{$, #p0}", sync = SYNC)
      public A get$(Object key, long version, Runnable miss) { miss.run(); return value$(version); }
      @CachePut(cacheNames = CACHE, key = "{$, #p0}")
      public A put$(Object key, long version, Runnable miss) { return value$(version); }
      """;

  private static final String GET_WITH_TYPE =
      """
      record A(int code) {}
      public Object get$(Object key, long version, Runnable miss) {
        A found = caches.getCache(CACHE).get(List.of($, key), A.class);
        return found != null ? found : put$(key, version, miss);
      }
      public Object put$(Object key, long version, Runnable miss) {
        miss.run(); caches.getCache(CACHE).put(List.of($, key), value$(version)); return value$(version);
      }
      """;

  /** Neither JVM can decode the other's value. A successful putIfAbsent counts as a miss. */
  private static final String PUT_IF_ABSENT =
      """
      public Object get$(Object key, long version, Runnable miss) {
        Object claim = Boolean.getBoolean("second.jvm") ? new SecondClaim() : new FirstClaim();
        if (caches.getCache(CACHE).putIfAbsent(List.of($, key), claim) == null) miss.run();
        return value$(version);
      }
      public Object put$(Object key, long version, Runnable miss) { return get$(key, version, miss); }
      """;

  /** The index is the number in the methods' names. */
  final List<Methods> methods = new ArrayList<>();

  private final Random random;
  private final List<Sample> classes = new ArrayList<>();
  private final StringBuilder source = new StringBuilder(HEADER + UnusualClasses.SOURCE);

  GeneratedService(Random random) {
    this.random = random;
    for (int i = 0; i < 2 * CLASSES.size(); i++) {
      String template = CLASSES.get(i % CLASSES.size());
      Sample a = value();
      Sample b = value();
      append(template, "Type" + i, a, b);
      Hits hits = template.contains("extends $") ? Hits.ON_WRITER : a.hits.weaker(b.hits);
      classes.add(new Sample("Type" + i, "newType" + i + "(r)", hits));
    }
    for (int i = 0; i < EVERYDAY_METHODS; i++) {
      addMethods("everyday", ANNOTATED, value(), KEYS.get(i % KEYS.size()));
    }
    var oneKey = new Sample("Long", "1L", Hits.EVERYWHERE);
    var number = new Sample("Long", "r.nextLong()", Hits.EVERYWHERE);
    for (Sample value : samples(UnusualClasses.VALUES)) {
      addMethods("value " + value.type, ANNOTATED, maybeInContainer(value), oneKey);
    }
    for (Sample key : samples(UnusualClasses.KEYS)) {
      addMethods("key " + key.type, ANNOTATED, number, key);
    }
    // A class is unknown only until its first write, so one class would rarely show a fault.
    for (int i = 0; i < 4; i++) {
      var token = new Sample("Token" + i, "new Token" + i + "(r.nextInt())", Hits.EVERYWHERE);
      addMethods("get with a type", GET_WITH_TYPE, token, oneKey);
    }
    addMethods("putIfAbsent", PUT_IF_ABSENT, number, oneKey);
  }

  private void addMethods(String kind, String template, Sample value, Sample key) {
    int number = methods.size();
    String cache = template.equals(ANNOTATED) ? "generated" + random.nextInt(12) : "undeclared";
    boolean evictsAll = number == 0;
    append(
        (SHARED_METHODS + template)
            .replace("CACHE", '"' + cache + '"')
            .replace("ALL", "" + evictsAll)
            .replace("SYNC", "" + random.nextBoolean()),
        "" + number,
        value,
        key);
    methods.add(new Methods(kind, cache, value.hits.weaker(key.hits), evictsAll));
  }

  private static List<Sample> samples(String table) {
    return table
        .lines()
        .map(line -> line.split(" \\| "))
        .map(row ->
            new Sample(row[0], row[1], row.length > 2 ? Hits.valueOf(row[2]) : Hits.EVERYWHERE))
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
    return maybeInContainer(
        pick(!classes.isEmpty() && random.nextBoolean() ? classes : pick(List.of(KEYS, SCALARS))));
  }

  private Sample maybeInContainer(Sample element) {
    if (random.nextBoolean()) {
      return element;
    }
    Sample container = pick(CONTAINERS);
    return new Sample(
        container.type.replace("#", element.type),
        container.value.replace("#v", element.value).replace("#", element.type),
        element.hits);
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
            .filter(jar ->
                jar.matches(
                    ".*(spring-(co|data|web)|jackson-annotations|jspecify|guava|protobuf).*"))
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
