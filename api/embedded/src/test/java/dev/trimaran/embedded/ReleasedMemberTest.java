package dev.trimaran.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.embedded.MemberSamples.Sample;
import dev.trimaran.embedded.MemberSamples.Shipped;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.process.HandlerFunction;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Archives;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Opens the directories of embedded members of release 0.4.0 and of the last release. Each member
 * ran on the default ports, stored the {@link MemberSamples} through the Java API, and its JVM then
 * halted without closing the member.
 *
 * <p>On other ports, the member runs without its cache, which would connect to the default port in
 * its stored ownership table. {@code .ci/check-released-cluster} reserves the default ports, and
 * repeats this test with all systems.
 */
@Tag("slow")
@ParameterizedClass
@MethodSource("releases")
class ReleasedMemberTest {

  @SuppressWarnings("NullAway.Init")
  private static EmbeddedMember member;

  private final String release;

  ReleasedMemberTest(String release) {
    this.release = release;
  }

  static List<String> releases() {
    return List.of("0bab055", "c0412c9");
  }

  @BeforeParameterizedClassInvocation
  static void start(String release, @TempDir Path directory) throws IOException {
    Archives.unpackReleased(release, directory);
    MemberBuilder builder =
        EmbeddedMember.builder()
            .directory(directory.resolve("member"))
            .client(client -> client.timeout(Await.TIMEOUT));
    if (!Boolean.getBoolean("released.defaultPorts")) {
      // The member keeps its identity, which depends on the default peer address.
      builder
          .members("local=127.0.0.1:" + FreePorts.pick())
          .setting("cluster.initial", "local=127.0.0.1:2380")
          .setting("peer.listen", "127.0.0.1:" + FreePorts.pick())
          .setting("events.listen", "127.0.0.1:" + FreePorts.pick())
          .setting("server.roles", "kv,events");
    }
    member = builder.start();
  }

  @AfterParameterizedClassInvocation
  static void stop() {
    if (member != null) {
      member.close();
    }
  }

  @Test
  void findsMapEntriesUnderTheSameKeys() {
    MemberSamples.SINCE_0_4.forEach(ReleasedMemberTest::assertOnlyEntry);
    if (!release.equals("0bab055")) {
      MemberSamples.SINCE_0_5.forEach(ReleasedMemberTest::assertOnlyEntry);
    }
    if (release.equals("c0412c9")) {
      MemberSamples.SINCE_0_8.forEach(ReleasedMemberTest::assertReadable);
    }
  }

  @Test
  void continuesACounter() {
    assertThat(member.client().counter("parcels").incrementAndGet()).isEqualTo(4);
  }

  @Test
  void aHandlerContinuesFromItsCheckpoint() throws InterruptedException {
    var store = EventStore.over(member.client().events(), JsonEvents.of(Shipped.class));
    assertThat(store.read("parcel-first")).containsExactly(new Shipped("first"));
    var written =
        (AppendResult.Written)
            store.append("parcel-second", ExpectedRevision.ANY, List.of(new Shipped("second")));
    List<String> handled = new CopyOnWriteArrayList<>();
    HandlerFunction<Shipped> send = (event, call) -> handled.add(event.parcel());
    try (var mail = store.handler("mail").on(Shipped.class, send).start()) {
      assertThat(mail.await(written.position(), Await.TIMEOUT)).isTrue();
    }
    assertThat(handled).containsExactly("second");
  }

  private static <K, V> void assertReadable(Sample<K, V> sample) {
    var map = sample.open().apply(member.client());
    assertThat(map.get(sample.key())).as(sample.name()).get().isEqualTo(sample.value());
    assertThat(map.iterator())
        .toIterable()
        .as(sample.name())
        .singleElement()
        .satisfies(entry -> {
          assertThat(entry.getKey()).isEqualTo(sample.key());
          assertThat(entry.getValue()).isEqualTo(sample.value());
        });
  }

  private static <K, V> void assertOnlyEntry(Sample<K, V> sample) {
    assertReadable(sample);
    var map = sample.open().apply(member.client());
    assertThat(map.replace(sample.key(), sample.value(), sample.value()))
        .as(sample.name())
        .isTrue();
    assertThat(map.size()).as(sample.name()).isOne();
  }
}
