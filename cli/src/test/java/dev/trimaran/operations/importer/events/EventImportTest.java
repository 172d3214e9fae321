package dev.trimaran.operations.importer.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.cli.InProcessCluster;
import dev.trimaran.cli.Invocation;
import dev.trimaran.cli.RunningCommand;
import dev.trimaran.events.client.persistent.SubscriptionInfo;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.node.group.GroupDefinition;
import dev.trimaran.events.node.group.GroupException;
import dev.trimaran.events.node.group.GroupInfo;
import dev.trimaran.events.node.group.GroupKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports from a mock of KurrentDB into a real event store. */
@Tag("slow")
class EventImportTest {

  private static final String EQUAL = "the source and the target are equal";

  private final MockKurrent source = new MockKurrent();
  private final InProcessCluster target;

  EventImportTest(@TempDir Path directory) throws IOException {
    target = InProcessCluster.eventStore(directory, 1);
  }

  @AfterEach
  void stop() {
    source.close();
    target.close();
    assertThat(source.calls).as("the source is only read").isSubsetOf("Read true", "List true");
  }

  private Invocation run(String options) {
    return target.attempt("import " + source.url() + options);
  }

  private List<RecordedEvent> read(String stream) throws IOException {
    return target
        .parts()
        .reader()
        .readStream(stream, 0, Direction.FORWARDS, 4096, 64 << 20)
        .events();
  }

  /** Returns the name of the first imported event after a client position. */
  private String after(long position) throws IOException {
    return target
        .parts()
        .reader()
        .readAll(position, Direction.FORWARDS, 9, 1 << 20)
        .events()
        .stream()
        .filter(event -> SystemStreams.isCopied(event.stream()))
        .map(event -> event.revision() + "@" + event.stream())
        .findFirst()
        .orElse("none");
  }

  private long translate(Object checkpoint) {
    return Long.parseLong(
        run(" --translate " + checkpoint)
            .success()
            .lines()
            .findFirst()
            .orElseThrow()
            .split(" +")[1]);
  }

  @Test
  void revisionsTimesMetadataAndDeletionsAreKept() throws IOException {
    source.add("order-1", 2, "Placed", "{}");
    source.add("$user-admin", 0, "$UserCreated", "{}");
    source.add("$stats-0.0.0.0:2113", 0, "$statsCollected", "{}");
    source.add("$$$stats-0.0.0.0:2113", 0, "$metadata", "{\"$maxAge\":864000}");
    source.add("$ce-order", 0, "$>", "2@order-1");
    source.add("$$order-1", 3, "$metadata", "{\"$tb\":40,\"owner\":\"anna\"}");
    LogPosition kept = source.add("order-1", 40, "Shipped", "binary");
    source.transaction("order-1", 41, 42);
    source.add("favorites", 0, "$>", "40@order-1");
    source.add("soft-1", 6, "Placed", "{}");
    source.add("$$soft-1", 0, "$metadata", "{\"$tb\":" + Long.MAX_VALUE + "}");
    source.add("hard-1", Long.MAX_VALUE, "$streamDeleted", "");
    source.add("$settings", 0, "update-default-acl", "{}");
    for (int i = 0; i < 3; i++) {
      source.add("large-1", i, "Scanned", "x".repeat(PageRead.PAGE_BYTES));
    }

    assertThat(run("").success()).contains(EQUAL).containsPattern("events written +13\n");

    assertThat(read("order-1")).extracting(RecordedEvent::revision).containsExactly(40L, 41L, 42L);
    RecordedEvent first = read("order-1").getFirst();
    assertThat(first.created()).isEqualTo(1_600_000_000_006L);
    assertThat(first.event().id().low()).isEqualTo(kept.prepare());
    assertThat(first.event().data()).asString(UTF_8).isEqualTo("binary");
    assertThat(first.event().metadata()).asString(UTF_8).contains("offset");
    assertThat(read("$$order-1")).extracting(RecordedEvent::revision).containsExactly(3L);
    assertThat(read("$settings")).hasSize(1);
    assertThat(read("$stats-0.0.0.0:2113")).isEmpty();
    assertThat(target.parts().reader().state("soft-1"))
        .isEqualTo(new StreamState(StreamState.Kind.SOFT_DELETED, 6));
    assertThat(target.parts().reader().state("hard-1").kind())
        .isEqualTo(StreamState.Kind.TOMBSTONED);
    assertThat(target.attempt("stream read favorites").success()).contains("Shipped");
    assertThat(target.attempt("stream list").success().lines())
        .containsExactly("order-1", "favorites", "large-1");
    assertThat(run("").success()).contains(EQUAL).containsPattern("events written +0\n");
  }

  @Test
  void checkpointsAreTranslatedAcrossBatchesAndAFailedRead() throws IOException {
    List<LogPosition> positions = new ArrayList<>();
    for (int i = 0; i < 2_500; i += 5) {
      positions.add(source.add("a-1", i, "Placed", "{}"));
      positions.addAll(source.transaction("a-1", i + 1, i + 2, i + 3, i + 4));
    }
    LogPosition internal = source.add("$scavenges", 0, "$scavengeStarted", "{}");
    assertThat(run(" --translate 0").failure()).contains("contains no import");
    source.readsUntilFailure.set(2);
    Invocation copy = run("");
    assertThat(copy.success()).contains(EQUAL);
    assertThat(copy.err()).contains("retrying");

    for (int i : new int[] {0, 1, 2, 498, 499, 500, 501, 1_337, 2_047, 2_498}) {
      assertThat(after(translate(positions.get(i)))).isEqualTo((i + 1) + "@a-1");
    }
    assertThat(after(translate(positions.get(2).commit()))).isEqualTo("5@a-1");
    assertThat(after(translate(internal))).isEqualTo("none");
    assertThat(run(" --translate " + (internal.commit() + 1)).failure())
        .contains("has reached only");
    assertThat(run(" --translate 3@a-1").failure()).contains("do not change");
    assertThat(run(" --translate 0 --follow").failure()).contains("--follow does not apply");
    assertThat(run(" --state file").failure()).contains("--state does not apply");
  }

  private void group(String stream, String name, String start, String checkpoint) {
    source.groups.add(
        SubscriptionInfo.newBuilder()
            .setEventSource(stream)
            .setGroupName(name)
            .setStartFrom(start)
            .setLastCheckpointedEventPosition(checkpoint)
            .setMessageTimeoutMilliseconds(12_345)
            .setMaxRetryCount(3)
            .setLiveBufferSize(500)
            .setBufferSize(500)
            .setReadBatchSize(20)
            .setCheckPointAfterMilliseconds(Integer.MIN_VALUE)
            .setMinCheckPointCount(10)
            .setMaxCheckPointCount(0)
            .setNamedConsumerStrategy("Pinned")
            .build());
  }

  private GroupInfo imported(String stream, String name) throws GroupException {
    return target.parts().groups().info(new GroupKey(stream, name)).join();
  }

  private long start(String stream, String name) throws GroupException {
    return imported(stream, name).definition().settings().start();
  }

  @Test
  void groupsContinueAtTheirCheckpoints() throws IOException, GroupException {
    List<LogPosition> positions = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      positions.add(source.add("order-1", i, "Placed", "{}"));
      source.add("$ce-order", 100 + 2 * i, "$>", i + "@order-1");
      source.add("$ce-order", 101 + 2 * i, "$>", i + "@order-scavenged");
    }
    source.add("$persistentsubscription-order-1::mail-parked", 4, "$>", "1@order-1");
    for (int revision : new int[] {104, 105}) {
      source.add(
          "$persistentsubscription-$ce-order::links-parked",
          revision,
          "$>",
          revision + "@$ce-order");
    }
    source.add(
        "$persistentSubscriptionConfig",
        0,
        "$PersistentConfig",
        """
        {"version":"2","entries":[
          {"stream":"order-1","group":"mail","filter":null}, {"stream":"order-1","group":"new"},
          {"stream":"$ce-order","group":"links"}, {"stream":"$bc-7","group":"other"},
          {"stream":"$all","group":"unstarted"},
          {"Stream":"$all","Group":"all",
           "Filter":{"Context":"streamid","Type":"prefix","Data":"order-,cart-"}}]}\
        """);
    group("order-1", "mail", "0", "2");
    group("order-1", "new", "-1", "");
    group("$ce-order", "links", "0", "107");
    group("$all", "all", "C:0/P:0", positions.get(3).toString());
    group("$all", "unstarted", "C:0/P:0", "");
    group("$bc-7", "other", "0", "");
    assertThat(run("").failure()).contains("$bc-7::other", "--skip-unsupported");
    assertThat(read("order-1")).isEmpty();

    assertThat(run(" --skip-unsupported").success()).contains(EQUAL, "skipped (1)");
    assertThat(start("order-1", "mail")).isEqualTo(3);
    assertThat(start("order-1", "new")).isEqualTo(6);
    assertThat(start("$ce-order", "links")).isEqualTo(4);
    assertThat(after(start("$all", "all"))).isEqualTo("4@order-1");
    assertThat(after(start("$all", "unstarted"))).isEqualTo("0@order-1");
    assertThat(read("$persistentsubscription-$ce-order::links-parked"))
        .extracting(link -> new String(link.event().data(), UTF_8))
        .containsExactly("2@$ce-order");
    assertThat(translate("105@$ce-order")).isEqualTo(2);
    assertThat(run(" --translate 112@$ce-order").failure()).contains("no such revision");
    GroupDefinition all = imported("$all", "all").definition();
    assertThat(all.filter().toString()).contains("STREAM", "[order-, cart-]");
    assertThat(all.settings().messageTimeoutMs()).isEqualTo(12_345);

    source.groups.set(
        0, source.groups.getFirst().toBuilder().setLastCheckpointedEventPosition("4").build());
    assertThat(run(" --skip-unsupported").success()).contains(EQUAL);
    assertThat(start("order-1", "mail")).isEqualTo(5);
    assertThat(imported("order-1", "mail").statistics().parked()).isEqualTo(1);

    target.attempt("sub create order-1 own --from 1").success();
    source.add(
        "$persistentSubscriptionConfig",
        1,
        "$PersistentConfig",
        "{\"entries\":[{\"stream\":\"order-1\",\"group\":\"own\"}]}");
    source.groups.clear();
    group("order-1", "own", "0", "4");
    assertThat(run("").failure()).contains("order-1::own: its settings");
    assertThat(start("order-1", "own")).isEqualTo(1);
  }

  @Test
  void reportsUsersProjectionsAndEventsThatCannotBeImported() throws IOException {
    source.add("a-1", 0, "Placed", "{}");
    source.add(
        "$projections-$by_category", 0, "$ProjectionUpdated", "{\"query\":\"first\\r\\n-\"}");
    source.add("$user-anna", 0, "$UserCreated", "{}");
    assertThat(run("").success()).contains(EQUAL, "create them in the target: anna");
    source.add("$projections-totals", 0, "$ProjectionUpdated", "{}");
    source.add("a-1", 0, "Duplicated", "{}");
    source.add("a-1", 1, "Paid", "{}");
    assertThat(run("").failure()).contains("cannot import the projection totals");
    assertThat(run(" --skip-unsupported").success())
        .contains("skipped (2)", "the projection totals", "the event 0@a-1", EQUAL);
    assertThat(read("a-1")).extracting(RecordedEvent::type).containsExactly("Placed", "Paid");
    assertThat(run("").success())
        .as("a later run")
        .contains("skipped (2)", "anna", "the event 0@a-1");

    source.add("$projections-$by_category", 1, "$ProjectionUpdated", "{\"query\":\"last\\r\\n-\"}");
    assertThat(run("").failure()).contains("$by_category: its rule is 'last -'");
    source.log.removeLast();
    source.listsGroups = false;
    assertThat(run("").failure()).contains("too old to list them");
  }

  @Test
  void aSkippedEventDoesNotHideItsPredecessors() throws IOException {
    source.add("a-1", 0, "Placed", "{}");
    source.add("a-1", 1, "", "{}");
    source.add("$$", 0, "Placed", "{}");
    source.add("a-1", 2, "Scanned", "x".repeat(EventLimits.DEFAULTS.eventBytes()));
    source.add("a-1", 3, "Paid", "{}");

    assertThat(run("").failure())
        .contains(
            "cannot import the event 1@a-1: the event type must not be empty",
            "--skip-unsupported");
    for (int run = 0; run < 2; run++) {
      assertThat(run(" --skip-unsupported").success())
          .contains("skipped (3)", "the event 0@$$", "the event 2@a-1", EQUAL)
          .containsPattern("events skipped +3\n");
    }
    assertThat(read("a-1"))
        .extracting(RecordedEvent::type)
        .containsExactly("Placed", "$importSkipped", "$importSkipped", "Paid");
  }

  @Test
  void hiddenEventsMayBeScavengedFromTheSourceButTombstonesMayNot() {
    source.add("a-1", 0, "Placed", "{}");
    source.add("gone-1", Long.MAX_VALUE, "$streamDeleted", "");
    source.add("a-1", 1, "Paid", "{}");
    source.add("$$a-1", 0, "$metadata", "{\"$maxCount\":1}");
    run("").success();

    source.log.removeFirst();
    assertThat(run("").success()).contains(EQUAL);
    source.log.removeFirst();
    assertThat(run("").failure()).contains("@gone-1: it is only in the target");
  }

  /** An import is in the same situation after it has lost the response to a batch. */
  @Test
  void aBatchThatAnotherImportHasWrittenIsNotWrittenAgain() throws IOException {
    source.add("a-1", 0, "Placed", "{}");
    source.beforeFirstPage.set(() -> {
      run("").success();
      source.add("a-1", 1, "Paid", "{}");
    });
    String line = "import " + source.url() + " --follow --endpoints " + target.addresses();
    assertThat(new RunningCommand(line).cutOver().assertSucceeds()).contains(EQUAL);
    assertThat(read("a-1")).extracting(RecordedEvent::type).containsExactly("Placed", "Paid");
    assertThat(read(ProgressMarker.STREAM)).hasSize(2);
  }

  @Test
  void failsIfTheProgressStreamWasDeleted() {
    source.add("a-1", 0, "Placed", "{}");
    run("").success();
    target.attempt("stream delete " + ProgressMarker.STREAM).success();

    assertThat(run(" --overwrite").failure()).contains(ProgressMarker.STREAM + " was deleted");
  }

  @Test
  void verificationReportsMissingExtraAndChangedEvents() {
    for (int i = 0; i < 5; i++) {
      source.add("a-1", i, "Placed", "{}");
    }
    var hidden = source.log.remove(2);
    run("").success();
    source.log.add(2, hidden);
    source.log.set(1, source.log.get(1).toBuilder().setData(ByteString.copyFromUtf8("[]")).build());
    source.log.remove(3);
    assertThat(run("").failure())
        .contains(
            "differences (3)",
            "3@a-1: it is only in the target",
            "1@a-1: it differs in its data",
            "2@a-1: it is missing from the target")
        .doesNotContain(EQUAL);
  }

  @Test
  void rejectsAnImportThatConflictsWithDataInTheTarget() throws IOException {
    source.add("a-1", 0, "Placed", "{}");
    target.attempt("stream append own-1 Made {}").success();
    assertThat(run("").failure()).contains("already has data");
    String alias = target.addresses().replace("127.0.0.1", "localhost");
    assertThat(target.attempt("import esdb://" + alias + "?tls=false --overwrite").failure())
        .contains("is also the target");
    assertThat(run(" --overwrite").success()).contains(EQUAL);

    source.add("own-1", 0, "Placed", "{}");
    assertThat(run(" --overwrite").failure()).contains("cannot import the event 0@own-1");
    assertThat(read("own-1")).extracting(RecordedEvent::type).containsExactly("Made");
    try (var other = new MockKurrent()) {
      other.add("b-1", 0, "Placed", "{}");
      assertThat(target.attempt("import " + other.url()).failure()).contains("only one database");
    }
  }

  @Test
  void metadataThatKurrentDbIgnoresHidesNoEvents() throws IOException {
    source.add("a-1", 0, "Placed", "{}");
    source.add("a-1", 1, "Paid", "{}");
    long revision = 0;
    for (String field :
        List.of(
            "'$maxAge':null",
            "'$maxAge':922337203686",
            "'$tb':9223372036854775808",
            "'$cacheControl':1.0",
            "'$tmp':1",
            "'$acl':'$userStreamAcl'",
            "'$acl':{'$r':[1]}",
            "'$acl':{'r':'a'}")) {
      source.add(
          "$$a-1", revision++, "$metadata", ("{'$maxCount':1," + field + "}").replace('\'', '"'));
      assertThat(run("").failure())
          .as(field)
          .contains("@$$a-1: KurrentDB ignores", "set valid metadata");
    }
    source.add(
        "$$a-1",
        revision++,
        "$metadata",
        "{\"$maxCount\":1,\"$acl\":{\"$r\":[\"a\"]},\"own\":null}");
    assertThat(run("").success()).contains(EQUAL, "skipped (8)");
    assertThat(read("a-1")).hasSize(1);

    source.add(
        "$$a-1", revision, "$metadata", " {\"$maxCount\":1}"); // The mock marks it as binary.
    assertThat(run("").failure()).contains("not a JSON object");
    run(" --skip-unsupported").success();
    assertThat(read("a-1")).hasSize(2);
  }

  @Test
  void aSourceThatIsReplacedWhileTheImportFollowsDeletesNothing() throws IOException {
    source.add("a-1", 0, "Placed", "{}");
    var command =
        new RunningCommand("import " + source.url() + " --follow --endpoints " + target.addresses())
            .awaitNote("following changes");
    source.log.set(0, source.log.getFirst().toBuilder().clearId().build());
    source.add("a-1", Long.MAX_VALUE, "$streamDeleted", "");
    command.cutOver().assertFails(4, "is not in the source");
    assertThat(read("a-1")).hasSize(1);
  }
}
