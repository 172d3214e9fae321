package dev.trimaran.raft.kv.machine;

import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import dev.trimaran.raft.client.etcd.AlarmMember;
import dev.trimaran.raft.client.etcd.AlarmRequest;
import java.io.IOException;
import java.util.List;

/**
 * An active alarm. In commands and snapshots, the cause is an additional field of etcd's message,
 * which logs before release 0.6.0 lack. The cause never decides the result of a command.
 *
 * @param cause the quota in bytes that the member has reached, {@link #CLIENT} or {@link #UNKNOWN}
 */
public record Alarm(AlarmMember member, long cause) {

  /** A client has raised the alarm. */
  public static final long CLIENT = -1;

  /** An earlier release has raised the alarm, or has written it to a snapshot. */
  public static final long UNKNOWN = 0;

  private static final int CAUSE_FIELD_NUMBER = 1000;

  /** Sets the cause, and removes any field that a client has sent in its place. */
  public static AlarmRequest withCause(AlarmRequest request, long cause) {
    return request.toBuilder().setUnknownFields(fields(cause)).build();
  }

  static Alarm of(AlarmRequest request) {
    var member =
        AlarmMember.newBuilder()
            .setMemberID(request.getMemberID())
            .setAlarmValue(request.getAlarmValue());
    return new Alarm(member.build(), causeIn(request));
  }

  static Alarm decode(byte[] encoded) throws IOException {
    AlarmMember stored = AlarmMember.parseFrom(encoded);
    return new Alarm(stored.toBuilder().setUnknownFields(fields(UNKNOWN)).build(), causeIn(stored));
  }

  byte[] encode() {
    return member.toBuilder().setUnknownFields(fields(cause)).build().toByteArray();
  }

  public boolean isForQuota() {
    return cause > 0;
  }

  private static UnknownFieldSet fields(long cause) {
    return cause == UNKNOWN
        ? UnknownFieldSet.getDefaultInstance()
        : UnknownFieldSet.newBuilder()
            .addField(
                CAUSE_FIELD_NUMBER, UnknownFieldSet.Field.newBuilder().addVarint(cause).build())
            .build();
  }

  private static long causeIn(Message message) {
    List<Long> values = message.getUnknownFields().getField(CAUSE_FIELD_NUMBER).getVarintList();
    return values.isEmpty() ? UNKNOWN : values.getLast();
  }
}
