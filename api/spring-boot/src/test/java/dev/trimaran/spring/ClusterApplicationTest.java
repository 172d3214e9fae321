package dev.trimaran.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.Codec;
import dev.trimaran.embedded.EmbeddedMember;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.spring.cluster.TrimaranBuilderCustomizer;
import dev.trimaran.spring.cluster.TrimaranConnectionDetails;
import dev.trimaran.spring.job.JobRun;
import dev.trimaran.spring.job.OncePerCluster;
import dev.trimaran.testsupport.Await;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.integration.transaction.PseudoTransactionManager;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import reactor.core.publisher.Flux;

/**
 * Application instances that share one cluster: an embedded member, and remote clients of that
 * member.
 */
@Tag("slow")
class ClusterApplicationTest {
  private static AnnotationConfigApplicationContext member;
  private static Trimaran trimaran;
  private static ApplicationContextRunner remote;

  @BeforeAll
  static void start() {
    member = new AnnotationConfigApplicationContext();
    TestPropertyValues.of("trimaran.cluster.uri=embedded", "trimaran.cluster.timeout=1m")
        .applyTo(member);
    member.register(OptionalLibrariesTest.Application.class);
    member.refresh();
    trimaran = member.getBean(Trimaran.class);
    remote =
        Applications.runner()
            .withPropertyValues(
                "trimaran.cluster.uri=" + member.getBean(EmbeddedMember.class).uri(),
                "trimaran.cluster.timeout=1m");
  }

  @AfterAll
  static void stop() {
    member.close();
  }

  private interface Scenario {
    void run(ApplicationContext first, ApplicationContext second) throws Exception;
  }

  private static void twoInstances(ApplicationContextRunner runner, Scenario test) {
    runner.run(first -> runner.run(second -> test.run(first, second)));
  }

  record Book(String title, LocalDate published) {}

  private static final Book BOOK = new Book("Emma", LocalDate.of(1815, 12, 23));

  abstract static class Shelf<T> {
    abstract T load();

    @Cacheable("lists")
    public List<T> list(String author, Set<Integer> years) {
      return List.of(load());
    }
  }

  static class Books extends Shelf<Book> {
    private final AtomicInteger loads = new AtomicInteger();

    int loads() {
      return loads.get();
    }

    @Override
    Book load() {
      loads.incrementAndGet();
      return BOOK;
    }

    @Cacheable("books")
    public Optional<Book> find(String key) {
      return Optional.of(load()).filter(book -> !key.equals("none"));
    }

    @Cacheable(value = "books", sync = true)
    public Book sync(String key) throws IOException {
      if (key.isEmpty()) {
        throw new IOException("no key");
      }
      return load();
    }

    @Cacheable("books")
    public CompletableFuture<Book> future(String key) {
      return CompletableFuture.completedFuture(load());
    }

    @Cacheable(value = "books", sync = true)
    public CompletableFuture<Book> syncFuture(String key) {
      return key.isEmpty()
          ? CompletableFuture.failedFuture(new IOException("no key"))
          : CompletableFuture.completedFuture(load());
    }

    @Cacheable(value = "lists", sync = true)
    public Flux<Book> flux() {
      return Flux.just(load());
    }

    @Cacheable("bytes")
    public byte[] bytes() {
      return new byte[] {-1};
    }

    @CacheEvict("books")
    public void evict(String key) {}
  }

  @Test
  void instancesShareTypedResults() {
    twoInstances(
        remote.withBean(Books.class).withUserConfiguration(Custom.class),
        (first, second) -> {
          for (Books books : List.of(first.getBean(Books.class), second.getBean(Books.class))) {
            assertThat(books.find("a")).contains(BOOK);
            assertThat(books.find("none")).isEmpty();
            assertThat(books.sync("b")).isEqualTo(BOOK);
            assertThat(books.future("c").get()).isEqualTo(BOOK);
            assertThat(books.syncFuture("d").get()).isEqualTo(BOOK);
            assertThat(books.list("Austen", Set.of(1, 2))).containsExactly(BOOK);
            assertThat(books.flux().toIterable()).containsExactly(BOOK);
            assertThat(books.bytes()).containsExactly(-1);
            assertThatThrownBy(() -> books.sync("")).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> books.syncFuture("").get())
                .hasCauseInstanceOf(IOException.class);
          }
          assertThat(first.getBean(Books.class).loads()).isEqualTo(7);
          assertThat(second.getBean(Books.class).loads()).isZero();
          first.getBean(Books.class).evict("a");
          assertThat(second.getBean(Books.class).find("a")).contains(BOOK);
          assertThat(second.getBean(Books.class).loads()).isOne();
        });
  }

  @Test
  void replacesUnreadableEntriesAndAppliesTheSettingsOfTheCache() {
    var raw = trimaran.cache("books", String.class, String.class);
    raw.putAll(Map.of("old1", "[1]", "old2", "[1]"));
    remote
        .withBean(Books.class)
        .withPropertyValues(
            "trimaran.cache.time-to-live=1m",
            "trimaran.cache.caches.books.time-to-live=2h",
            "trimaran.cache.caches.books.near-cache.max-age=1m")
        .run(context -> {
          Books books = context.getBean(Books.class);
          assertThat(books.find("old1")).contains(BOOK);
          assertThat(books.sync("old2")).isEqualTo(BOOK);
          for (String key : List.of("old1", "old2")) {
            assertThat(raw.timeToLive(key).orElseThrow()).isGreaterThan(Duration.ofHours(1));
          }
          var cache = context.getBean(Trimaran.class).cache("books", String.class, Book.class);
          Await.until(
              "a near cache hit",
              () -> books.find("old1").isPresent() && cache.stats().nearHits() > 0);
        });
  }

  static class Custom {
    @Bean
    Codec<Number> numbers() {
      return Codec.of(number -> new byte[] {number.byteValue()}, bytes -> bytes[0]);
    }

    @Bean
    @Lazy
    Supplier<Number> hidden() {
      return new Hidden();
    }
  }

  static class Hidden implements Supplier<Number> {
    @Override
    @Cacheable("numbers")
    public Number get() {
      return 7;
    }
  }

  @Test
  void usesACodecBeanForALazyBeanBehindAnInterface() {
    remote
        .withUserConfiguration(Custom.class)
        .run(context -> {
          Supplier<?> hidden = context.getBean("hidden", Supplier.class);
          assertThat(hidden.get()).isEqualTo(7);
          assertThat(hidden.get()).isEqualTo((byte) 7);
        });
  }

  interface Repository<T> {
    @Cacheable("rows")
    List<T> all();
  }

  interface BookRepository extends Repository<Book> {}

  @Test
  void findsTheTypeOfAnInterfaceWithoutAnImplementation() {
    AtomicInteger calls = new AtomicInteger();
    var proxy =
        new ProxyFactory(
            BookRepository.class,
            (MethodInterceptor) call -> calls.incrementAndGet() == 1 ? List.of(BOOK) : List.of());
    proxy.setTarget(new Object());
    remote
        .withBean(BookRepository.class, () -> (BookRepository) proxy.getProxy())
        .run(context -> {
          assertThat(context.getBean(BookRepository.class).all()).containsExactly(BOOK);
          assertThat(context.getBean(BookRepository.class).all()).containsExactly(BOOK);
        });
  }

  @EnableTransactionManagement
  static class Transactions {
    @Bean
    PseudoTransactionManager transactions() {
      return new PseudoTransactionManager();
    }
  }

  static class Jobs {
    static final List<Instant> RATE = new CopyOnWriteArrayList<>();
    static final List<Instant> CRON = new CopyOnWriteArrayList<>();
    static final Set<Jobs> LOCAL = ConcurrentHashMap.newKeySet();

    @OncePerCluster("rate")
    @Scheduled(fixedRateString = "${rate:200ms}")
    @Transactional
    public void rate() {
      if (TransactionSynchronizationManager.isActualTransactionActive()) {
        trimaran
            .map("runs", String.class, String.class)
            .fencedBy(JobRun.current().lock())
            .put("a", "b");
        RATE.add(JobRun.current().period());
      }
    }

    @OncePerCluster("cron")
    @Scheduled(cron = "* * * * * *")
    public void cron() {
      CRON.add(JobRun.current().period());
    }

    @Scheduled(fixedDelay = 100)
    public void local() {
      LOCAL.add(this);
    }
  }

  @Test
  void startsEachPeriodOnceThroughTheProxyAndLeavesOtherMethodsLocal() {
    twoInstances(
        remote.withUserConfiguration(Transactions.class, Jobs.class),
        (first, second) ->
            Await.until(
                "the jobs have run",
                () -> Jobs.RATE.size() >= 5 && Jobs.CRON.size() >= 2 && Jobs.LOCAL.size() == 2));
    assertThat(Jobs.RATE).doesNotHaveDuplicates();
    assertThat(Jobs.CRON).doesNotHaveDuplicates();
  }

  static class SlowJob {
    final AtomicInteger runs = new AtomicInteger();
    final CountDownLatch finish = new CountDownLatch(1);
    volatile boolean hasFinished;

    @OncePerCluster("slow")
    @Scheduled(fixedRate = 200)
    void run() throws InterruptedException {
      runs.incrementAndGet();
      finish.await();
      hasFinished = true;
    }
  }

  @Test
  void stoppingWaitsForARunAndStartingResumesTheJob() {
    remote
        .withBean(SlowJob.class)
        .withPropertyValues("trimaran.cluster.session-ttl=5m")
        .run(context -> {
          SlowJob job = context.getBean(SlowJob.class);
          Await.until("the job has started", () -> job.runs.get() > 0);
          assertThat(Thread.getAllStackTraces().keySet())
              .anyMatch(
                  thread -> thread.getName().equals("trimaran-keep-alive") && !thread.isDaemon());
          var finishedBeforeStop = new CompletableFuture<Boolean>();
          context
              .getBean("trimaranRunningJobs", SmartLifecycle.class)
              .stop(() -> finishedBeforeStop.complete(job.hasFinished));
          trimaran
              .counter("round-trip")
              .incrementAndGet(); // Gives a faulty stop() time to interrupt the job.
          job.finish.countDown();
          assertThat(finishedBeforeStop.get()).isTrue();
          int runs = job.runs.get();
          context.start();
          Await.until("the job has resumed", () -> job.runs.get() > runs);
        });
  }

  @Test
  void theLockRegistryIsReentrantAndExcludesOthersUntilShutdown() {
    LockRegistry<?> other = member.getBean(LockRegistry.class);
    remote
        .withPropertyValues("trimaran.cluster.session-ttl=5m")
        .run(context -> {
          LockRegistry<?> locks = context.getBean(LockRegistry.class);
          assertThat(locks.obtain("billing").tryLock()).isTrue();
          locks.executeLocked("billing", Duration.ofSeconds(5), () -> {});
          assertThat(other.obtain("billing").tryLock()).isFalse();
          assertThatThrownBy(() -> locks.obtain(new Object())).hasMessageContaining("use a String");
          var meters = new SimpleMeterRegistry();
          context.getBean("trimaranClientMeters", MeterBinder.class).bindTo(meters);
          assertThat(meters.get("trimaran.client.requests").functionCounter().count()).isPositive();
        });
    Await.until("the lock is free", () -> other.obtain("billing").tryLock());
  }

  @Test
  void storesEventsInTheClusterUnlessAnotherStoreIsConfigured() {
    var runner = remote.withBean(JsonEvents.class, () -> JsonEvents.of(Book.class));
    runner.run(context -> {
      assertThat(context)
          .hasSingleBean(EventStore.class)
          .getBean(EventLog.class)
          .isSameAs(context.getBean(Trimaran.class).events());
      assertThat(context.getBeansOfType(HealthIndicator.class).values())
          .hasSize(3)
          .allSatisfy(indicator ->
              assertThat(indicator.health()).hasFieldOrPropertyWithValue("status", Status.UP));
    });
    runner
        .withPropertyValues("trimaran.events.in-memory=true")
        .run(context ->
            assertThat(context)
                .getBean(EventLog.class)
                .isNotSameAs(context.getBean(Trimaran.class).events()));
  }

  @Test
  void connectionDetailsSelectTheClusterAndACustomizerChangesTheClient() {
    var runner =
        Applications.runner()
            .withBean(
                TrimaranConnectionDetails.class, () -> member.getBean(EmbeddedMember.class)::uri)
            .withBean(
                TrimaranBuilderCustomizer.class,
                () -> client -> client.namespace("custom/").timeout(Await.TIMEOUT))
            .withBean(Books.class);
    runner.run(context -> context.getBean(Books.class).find("details"));
    runner
        .withPropertyValues("trimaran.cluster.uri=embedded")
        .run(context -> {
          assertThat(context).doesNotHaveBean(EmbeddedMember.class);
          context.getBean(Books.class).find("details");
          assertThat(context.getBean(Books.class).loads()).isZero();
        });
    assertThat(trimaran.cache("books", String.class, byte[].class).contains("details")).isFalse();
  }

  static class FailingJob {
    @OncePerCluster("failing")
    @Scheduled(fixedRate = 200)
    void run() {
      throw new IllegalStateException("planted");
    }
  }

  @Test
  void aJobReachesTheErrorHandlerAndIsListedAsAScheduledTask() {
    List<Throwable> handled = new CopyOnWriteArrayList<>();
    var scheduler = new ThreadPoolTaskScheduler();
    scheduler.setErrorHandler(handled::add);
    remote
        .withBean(ThreadPoolTaskScheduler.class, () -> scheduler)
        .withBean("job", Object.class, FailingJob::new)
        .run(context -> {
          Await.until("two runs have failed", () -> handled.size() >= 2);
          assertThat(handled.getFirst()).hasMessage("planted");
          var processor = context.getBean(ScheduledAnnotationBeanPostProcessor.class);
          assertThat(processor).isExactlyInstanceOf(ScheduledAnnotationBeanPostProcessor.class);
          assertThat(processor.getScheduledTasks()).isEmpty();
          ScheduledTask task =
              context
                  .getBean("trimaranRunningJobs", ScheduledTaskHolder.class)
                  .getScheduledTasks()
                  .iterator()
                  .next();
          assertThat(task.toString()).endsWith("FailingJob.run");
          Await.until(
              "the task has an outcome and a next run",
              () ->
                  task.getTask().getLastExecutionOutcome().throwable() != null
                      && task.nextExecution() != null);
        });
  }
}
