package dev.trimaran.testcluster.engine;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.testcluster.model.Request;
import dev.trimaran.testcluster.model.Service;
import io.grpc.MethodDescriptor;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Describes the messages of etcd's and KurrentDB's protocols as requests. */
final class GrpcRequests {

  /** The names of the fields that hold a key, the name of a lock or election, or a stream name. */
  private static final Set<String> KEY_FIELDS = Set.of("key", "name", "stream", "stream_name");

  private static final List<String> ROUTINE =
      List.of(
          "Gossip/Read",
          "/GetSupportedMethods",
          "Health/Check",
          "Health/Watch",
          "/MemberList",
          "/Status",
          "/Authenticate",
          "/LeaseKeepAlive",
          "/AwaitEvents",
          "/ReportProjection");

  private GrpcRequests() {}

  static Request describe(Service service, MethodDescriptor<?, ?> method, Object message) {
    Set<String> keys = new LinkedHashSet<>();
    collectKeys(message, keys);
    String name = Objects.requireNonNull(method.getBareMethodName());
    boolean isRoutine =
        ROUTINE.stream().anyMatch(method.getFullMethodName()::endsWith)
            // Such a message acknowledges events, cancels a watch or asks for its progress.
            || (isSubscription(method, message)
                && method.getType() == MethodDescriptor.MethodType.BIDI_STREAMING
                && keys.isEmpty());
    List<String> words = new ArrayList<>(List.of(name));
    words.addAll(keys);
    return new Request(
        service, List.of(name), List.copyOf(keys), String.join(" ", words), isRoutine);
  }

  /** Returns whether a call with this first message is a watch or an event store subscription. */
  static boolean isSubscription(MethodDescriptor<?, ?> method, Object message) {
    String name = method.getFullMethodName();
    return name.endsWith(".Watch/Watch")
        || name.endsWith(".PersistentSubscriptions/Read")
        || (message instanceof ReadReq read && read.getOptions().hasSubscription());
  }

  private static void collectKeys(Object value, Set<String> keys) {
    if (value instanceof List<?> list) {
      list.forEach(element -> collectKeys(element, keys));
    } else if (value instanceof Message message) {
      message
          .getAllFields()
          .forEach((field, content) -> {
            boolean isKey = KEY_FIELDS.contains(field.getName());
            if (field.isMapField()) {
              return; // The keys of a map are names of metadata.
            }
            switch (content) {
              case ByteString bytes when isKey -> keys.add(bytes.toStringUtf8());
              case String text when isKey -> keys.add(text);
              default -> collectKeys(content, keys);
            }
          });
    }
  }
}
