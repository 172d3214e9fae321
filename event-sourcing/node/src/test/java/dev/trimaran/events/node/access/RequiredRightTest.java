package dev.trimaran.events.node.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.MessageLite;
import dev.trimaran.events.client.log.AppendEventsRequest;
import dev.trimaran.events.client.log.EventLogGrpc;
import dev.trimaran.events.client.log.ImportEventsRequest;
import dev.trimaran.events.client.log.StreamAppend;
import dev.trimaran.events.client.records.AppendRecord;
import dev.trimaran.events.client.records.AppendRecordsRequest;
import dev.trimaran.events.client.records.ConsistencyCheck;
import dev.trimaran.testsupport.Growth;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the permissions that requests require. They are computed before the caller is authorized.
 */
final class RequiredRightTest {

  private static final int STREAMS = 50_000;

  private static List<RequiredPermission> of(MessageLite message) {
    return RequiredPermission.of("any", message);
  }

  private static AppendRecord record(String stream) {
    return AppendRecord.newBuilder().setStream(stream).build();
  }

  private static ConsistencyCheck check(String stream) {
    return ConsistencyCheck.newBuilder()
        .setStreamState(ConsistencyCheck.StreamStateCheck.newBuilder().setStream(stream))
        .build();
  }

  @Test
  void requiresOnePermissionPerStream() {
    assertThat(
            of(
                AppendRecordsRequest.newBuilder()
                    .addRecords(record("a"))
                    .addRecords(record("b"))
                    .addRecords(record("a"))
                    .addChecks(check("b"))
                    .addChecks(check("c"))
                    .build()))
        .containsExactly(
            new RequiredPermission.Write("a"),
            new RequiredPermission.Write("b"),
            new RequiredPermission.Read("c"));
  }

  @Test
  void importsRequireAnAdministrator() {
    assertThat(
            RequiredPermission.of(
                EventLogGrpc.SERVICE_NAME, ImportEventsRequest.getDefaultInstance()))
        .containsExactly(new RequiredPermission.Administer());
  }

  @Test
  void collectsPermissionsForManyStreamsInLinearTime() {
    Growth.assertLinear(STREAMS, this::checkPermissions);
  }

  private void checkPermissions(int streams) {
    var records = AppendRecordsRequest.newBuilder();
    var writes = AppendEventsRequest.newBuilder();
    for (int i = 0; i < streams; i++) {
      records.addRecords(record("s" + i));
      writes.addWrites(StreamAppend.newBuilder().setStream("s" + i));
    }
    assertThat(of(records.build())).hasSize(streams);
    assertThat(of(writes.build())).hasSize(streams + 1);
  }
}
