package dev.trimaran.raft.kv.machine;

import dev.trimaran.raft.client.etcd.AlarmMember;
import dev.trimaran.raft.client.etcd.AlarmRequest;
import dev.trimaran.raft.client.etcd.AlarmType;
import dev.trimaran.raft.client.etcd.Member;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The replicated lists of cluster members and active alarms. Both lists are copied on write, so any
 * thread can read them.
 */
final class MembersAndAlarms {

  private volatile List<Member> members = List.of();
  private volatile List<Alarm> alarms = List.of();

  List<Member> members() {
    return members;
  }

  List<Alarm> alarms() {
    return alarms;
  }

  void publish(Member member) {
    List<Member> next = new ArrayList<>(members);
    next.removeIf(other -> other.getID() == member.getID());
    next.add(member);
    next.sort(Comparator.comparing(Member::getID, Long::compareUnsigned));
    members = List.copyOf(next);
  }

  /** Raises, clears or lists alarms, and returns the alarms that were raised, cleared or listed. */
  List<AlarmMember> alarm(AlarmRequest request) {
    Alarm named = Alarm.of(request);
    return switch (request.getAction()) {
      case GET ->
          alarms.stream()
              .map(Alarm::member)
              .filter(alarm -> matches(alarm, request.getAlarm()))
              .toList();
      case ACTIVATE -> {
        if (request.getAlarm() == AlarmType.NONE || request.getAlarm() == AlarmType.UNRECOGNIZED) {
          yield List.of();
        }
        alarms = merged(Stream.concat(alarms.stream(), Stream.of(named)));
        yield List.of(named.member());
      }
      case DEACTIVATE -> {
        int before = alarms.size();
        alarms = alarms.stream().filter(alarm -> !alarm.member().equals(named.member())).toList();
        yield alarms.size() < before ? List.of(named.member()) : List.of();
      }
      case UNRECOGNIZED -> List.of();
    };
  }

  /** Of two causes for one alarm, the lower one stays, because it is harder to clear. */
  private static List<Alarm> merged(Stream<Alarm> all) {
    Map<AlarmMember, Alarm> distinct = new LinkedHashMap<>();
    all.forEach(
        alarm -> distinct.merge(alarm.member(), alarm, (a, b) -> a.cause() <= b.cause() ? a : b));
    return List.copyOf(distinct.values());
  }

  private static boolean matches(AlarmMember alarm, AlarmType wanted) {
    return wanted == AlarmType.NONE || alarm.getAlarm() == wanted;
  }

  void replace(List<Member> newMembers, List<Alarm> newAlarms) {
    members = List.copyOf(newMembers);
    alarms = merged(newAlarms.stream());
  }
}
