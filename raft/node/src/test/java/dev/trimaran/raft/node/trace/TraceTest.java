package dev.trimaran.raft.node.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.raft.core.engine.RaftCore;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.Proposal;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.Restored;
import dev.trimaran.raft.core.model.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TraceTest {

  private static final NodeId A = new NodeId(1);
  private static final NodeId B = new NodeId(2);

  private final List<String> lines = new ArrayList<>();
  private long now = 7;

  private Trace trace(int routineLines) {
    var core =
        new RaftCore(
            A,
            Configuration.of(Set.of(A, B)),
            RaftLimits.DEFAULT,
            Restored.NOTHING,
            new SeededRandomness(1));
    var source = new Trace.Source("g\"", id -> id.equals(A) ? "a" : "b", () -> now, routineLines);
    return new Trace(core, Restored.NOTHING, source, lines::add);
  }

  /** Processes one input, and completes its disk writes immediately. */
  private static void step(Trace trace, Input input) {
    for (Effect effect : trace.step(input)) {
      if (effect instanceof Effect.Persist persist) {
        step(trace, new Input.Persisted(persist.sequence()));
      }
    }
  }

  private static Input append(long term, long prevIndex, long prevTerm, int entries) {
    List<Entry> all =
        IntStream.rangeClosed(1, entries).mapToObj(i -> Entry.noop(prevIndex + i, term)).toList();
    return new Input.Received(B, new Message.AppendRequest(term, prevIndex, prevTerm, all, 0, 0));
  }

  private String lastState() {
    return lines.stream().filter(line -> line.contains("\"kind\":\"state\"")).toList().getLast();
  }

  private List<String> linesOf(String kind) {
    return lines.stream().filter(line -> line.contains("\"kind\":\"" + kind + "\"")).toList();
  }

  private static long number(String line, String field) {
    return Long.parseLong(line.replaceAll(".*\"" + field + "\":(\\d+).*", "$1"));
  }

  private void tick(Trace trace) {
    now += 10_000;
    step(trace, new Input.Tick());
  }

  /** Ticks until the node starts a pre-vote, and asserts that a timer line announced that time. */
  private void assertTimesOutAsAnnounced(Trace trace) {
    String announcement = "";
    while (trace.view().role() == Role.FOLLOWER) {
      announcement = linesOf("timer").getLast();
      tick(trace);
    }
    assertThat(number(announcement, "t") + number(announcement, "left")).isEqualTo(now);
  }

  @Test
  void throttlesTimerEventsButRecordsTheTimerThatExpires() {
    Trace trace = trace(2);
    for (int i = 0; i < 95; i++) {
      step(trace, append(1, i, Math.min(i, 1), 1));
      tick(trace);
    }
    assertThat(linesOf("timer")).hasSizeBetween(5, 12);

    assertTimesOutAsAnnounced(trace);
  }

  @Test
  void aLostConnectionToTheLeaderShortensTheTimer() {
    Trace trace = trace(2);
    step(trace, append(1, 0, 0, 1));
    step(trace, new Input.Unreachable(B));
    assertThat(lines.getLast()).contains("\"type\":\"shortened\"");

    assertTimesOutAsAnnounced(trace);
  }

  @Test
  void aTimerIsAnnouncedAgainAfterAPause() {
    Trace trace = trace(2);
    now += 5_000_000;

    assertTimesOutAsAnnounced(trace);
  }

  @Test
  void onlyATraceWithoutARateLimitRecordsClients() {
    for (Trace trace : List.of(trace(2), trace(Trace.EVERYTHING))) {
      step(trace, append(1, 0, 0, 0));
      step(trace, new Input.Proposed(List.of(new Proposal(4, new byte[1]))));
      step(trace, new Input.ReadRequested(5));
    }

    assertThat(linesOf("client"))
        .satisfiesExactly(
            line -> assertThat(line).endsWith("\"type\":\"write\",\"id\":4}"),
            line -> assertThat(line).endsWith("\"type\":\"read\",\"id\":5}"));
  }

  @Test
  void aLeadersTraceIncludesFollowerProgress() {
    Trace trace = trace(Trace.EVERYTHING);
    while (trace.view().role() == Role.FOLLOWER) {
      step(trace, new Input.Tick());
    }
    step(trace, new Input.Received(B, new Message.VoteResponse(1, true, true)));
    step(trace, new Input.Received(B, new Message.VoteResponse(1, false, true)));
    step(trace, new Input.Received(B, new Message.AppendResponse(1, true, 1, 0, 0, 0)));

    assertThat(lines)
        .contains(
            """
            {"v":1,"t":7,"node":"a","kind":"receive","group":"g\\u0022","peer":"b",\
            "type":"VoteResponse","term":1,"pre":false,"ok":true}\
            """);
    assertThat(lastState())
        .contains("\"role\":\"leader\",\"term\":1", "\"commit\":1")
        .endsWith("[{\"node\":\"b\",\"match\":1,\"next\":2,\"state\":\"replicate\"}]}");
  }

  @Test
  void tracedTermsReflectLogTruncations() {
    Trace trace = trace(Trace.EVERYTHING);
    step(trace, append(1, 0, 0, 3));
    step(trace, append(2, 3, 1, 2));
    step(trace, append(3, 2, 1, 1));

    assertThat(lastState())
        .contains("\"last\":3", "[{\"index\":1,\"term\":1},{\"index\":3,\"term\":3}]");
  }

  @Test
  void rateLimitsReplicationEventsButNotElectionEvents() {
    Trace trace = trace(1);
    for (int i = 0; i < 1_000; i++) {
      step(trace, append(1, i, Math.min(i, 1), 1));
    }
    assertThat(lines).hasSizeLessThan(30);

    step(trace, new Input.Received(B, new Message.VoteRequest(2, false, true, 1_000, 1)));
    assertThat(lines).anyMatch(line -> line.contains("VoteRequest"));
    assertThat(lines.getLast()).contains("VoteResponse", "\"ok\":true");
    assertThat(lastState()).contains("\"vote\":\"b\"", "\"last\":1000");
  }
}
