package dev.trimaran.events.node.api.records;

import dev.trimaran.events.client.recorderrors.ConsistencyViolation;
import dev.trimaran.events.client.records.AppendRecord;
import dev.trimaran.events.client.records.AppendRecordsRequest;
import dev.trimaran.events.client.records.AppendRecordsResponse;
import dev.trimaran.events.client.records.ConsistencyCheck;
import dev.trimaran.events.client.records.StreamRevision;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.node.api.call.EventServices;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.api.protocol.Positions;
import dev.trimaran.events.node.budget.PendingAppend;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An {@code AppendRecords} request, translated to a command. The request contains records (events)
 * for any streams in any order. It can also contain consistency checks, each of which requires a
 * stream to be in a given state. If checks fail, the error lists every failed check.
 *
 * <p>Each check becomes a <em>guard</em>: a write without events, which only verifies the stream's
 * state. The command starts with the guards, followed by the records, both in request order.
 * Consecutive records for the same stream form one write.
 *
 * @param checks the number of guards at the start of the command
 */
record RecordsAppend(EventCommand.Append command, int checks) {

  static RecordsAppend of(
      AppendRecordsRequest request, EventServices services, PendingAppend memory) {
    if (request.getRecordsCount() == 0) {
      throw Failures.invalid("an append must contain at least one record");
    }
    int checks = request.getChecksCount();
    if (checks > services.limits().appendEvents()) {
      throw Failures.invalid(
          "the append has "
              + checks
              + " checks, but the maximum is "
              + services.limits().appendEvents());
    }
    var batch = new RecordBatch(services, memory);
    List<StreamAppend> writes = new ArrayList<>();
    for (ConsistencyCheck check : request.getChecksList()) {
      writes.add(guard(check, services));
      batch.addStream(writes.getLast().stream());
    }
    String stream = "";
    List<ProposedEvent> run = new ArrayList<>();
    for (AppendRecord record : request.getRecordsList()) {
      String next = ProposedRecords.stream(record.getStream(), services.limits());
      if (!next.equals(stream) && !run.isEmpty()) {
        writes.add(new StreamAppend(stream, ExpectedRevision.ANY, run));
        run.clear();
      }
      if (run.isEmpty()) {
        batch.addStream(next);
      }
      stream = next;
      run.add(batch.event(stream, record));
    }
    writes.add(new StreamAppend(stream, ExpectedRevision.ANY, run));
    batch.reserveReply();
    long now = services.clock().currentTimeMillis();
    return new RecordsAppend(new EventCommand.Append(now, writes, null), checks);
  }

  private static StreamAppend guard(ConsistencyCheck check, EventServices services) {
    return switch (check.getTypeCase()) {
      case STREAM_STATE -> {
        String stream =
            ProposedRecords.checkName(check.getStreamState().getStream(), services.limits());
        ExpectedRevision expected =
            ProposedRecords.expectedForCheck(check.getStreamState().getExpectedState());
        yield new StreamAppend(stream, expected, List.of());
      }
      case TYPE_NOT_SET -> throw Failures.invalid("a check has no type");
    };
  }

  AppendRecordsResponse response(CommandResult result) {
    return switch (result) {
      case CommandResult.Written written -> {
        Map<String, Long> last = new LinkedHashMap<>();
        for (CommandResult.StreamRevisions stream :
            written.written().subList(checks, written.written().size())) {
          last.merge(stream.stream(), stream.last(), Math::max);
        }
        var response =
            AppendRecordsResponse.newBuilder().setPosition(Positions.toClient(written.position()));
        last.forEach((stream, revision) ->
            response.addRevisions(
                StreamRevision.newBuilder().setStream(stream).setRevision(revision)));
        yield response.build();
      }
      case CommandResult.Refused rejected -> throw rejection(rejected.violations());
      case CommandResult.ConditionFailed _ ->
          throw Failures.invalid("this call does not support append conditions");
    };
  }

  /**
   * Converts the reasons for a rejected command to a client error. The command can be rejected even
   * if all consistency checks pass. This happens if a target stream is permanently deleted, or if
   * only some of the records duplicate earlier events.
   */
  private RuntimeException rejection(List<CommandResult.Violation> violations) {
    List<ConsistencyViolation> failed = new ArrayList<>();
    for (CommandResult.Violation violation : violations) {
      if (violation.index() < checks) {
        failed.add(
            RecordFailures.violation(
                violation.index(), violation.stream(), violation.expected(), violation.actual()));
      }
    }
    return failed.isEmpty()
        ? RecordFailures.conflict(violations.getFirst())
        : RecordFailures.violations(failed);
  }
}
