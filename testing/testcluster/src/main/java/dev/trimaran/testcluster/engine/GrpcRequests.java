package dev.trimaran.testcluster.engine;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.trimaran.events.client.log.AppendEventsRequest;
import dev.trimaran.events.client.log.ReadEventsRequest;
import dev.trimaran.events.client.log.StreamAppend;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.testcluster.model.Request;
import dev.trimaran.testcluster.model.Service;
import dev.trimaran.testcluster.spi.Interceptor.Candidate;
import dev.trimaran.testcluster.spi.Printable;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;

/** Describes the messages of etcd's and KurrentDB's protocols as requests. */
final class GrpcRequests {

  /** The names of the fields that hold a key, the name of a lock or election, or a stream name. */
  private static final Set<String> KEY_FIELDS = Set.of("key", "name", "stream", "stream_name");

  private static final String GOSSIP = "Gossip/Read";

  private static final List<String> ROUTINE =
      List.of(
          "Health/Check",
          "Health/Watch",
          "/MemberList",
          "/Status",
          "/Authenticate",
          "/LeaseKeepAlive",
          "/AwaitEvents",
          "/ReportProjection");

  private static final Set<String> WAITS = Set.of("Lock", "Campaign", "Observe", "AwaitEvents");
  private static final Pattern WRITES =
      Pattern.compile("Put|Txn|Delete.*|.*Append.*|Tombstone|Lock|Unlock|Campaign|Proclaim|Resign");

  private GrpcRequests() {}

  static Candidate candidate(Service service, MethodDescriptor<?, ?> method, Object message) {
    Request request = describe(service, method, message);
    return new Candidate(
        request,
        Candidate.GENERAL_MODES,
        WRITES.matcher(request.command()).matches(),
        request::text,
        OptionalLong.empty());
  }

  /**
   * Returns whether a call with this first message waits for something that another client does.
   */
  static boolean waits(MethodDescriptor<?, ?> method, Object message) {
    return isSubscription(method, message) || WAITS.contains(method.getBareMethodName());
  }

  /** Tells the data of such a call from confirmations, checkpoints and progress notifications. */
  static <R> boolean isDelivery(MethodDescriptor<?, R> method, R response) {
    if (!(response instanceof Message)) {
      try (InputStream packed = method.streamResponse(response)) {
        return hasEvent(ByteBuffer.wrap(packed.readAllBytes()));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return WAITS.contains(method.getBareMethodName())
        || ((Message) response)
            .getAllFields().keySet().stream().anyMatch(field -> field.getName().matches("events?"));
  }

  /**
   * The event store sends one encoded response, or a mark that starts with 0 and then several gRPC
   * frames.
   */
  private static boolean hasEvent(ByteBuffer packed) throws IOException {
    if (packed.get(0) != 0) {
      return ReadResp.parseFrom(packed).hasEvent();
    }
    for (int at = 2 * Long.BYTES; at < packed.limit(); ) {
      int length = packed.getInt(at + 1);
      at += 1 + Integer.BYTES + length;
      if (hasEvent(packed.slice(at - length, length))) {
        return true;
      }
    }
    return false;
  }

  private static Request describe(Service service, MethodDescriptor<?, ?> method, Object message) {
    Set<String> keys = new LinkedHashSet<>();
    collectKeys(message, keys);
    // Discovery must not receive a fault that was meant for a read of events.
    String name =
        method.getFullMethodName().endsWith(GOSSIP)
            ? "Gossip"
            : Objects.requireNonNull(method.getBareMethodName());
    boolean isRoutine =
        ROUTINE.stream().anyMatch(method.getFullMethodName()::endsWith)
            || isHandshake(method)
            || isToolkitBackground(message)
            // Such a message acknowledges events, cancels a watch or asks for its progress.
            || (isSubscription(method, message)
                && method.getType() == MethodDescriptor.MethodType.BIDI_STREAMING
                && keys.isEmpty());
    List<String> words = new ArrayList<>(List.of(name));
    words.addAll(keys);
    return new Request(
        service,
        List.of(name),
        List.copyOf(keys),
        Printable.escape(String.join(" ", words)),
        isRoutine);
  }

  static boolean isHandshake(MethodDescriptor<?, ?> method) {
    String name = method.getFullMethodName();
    return name.endsWith(GOSSIP) || name.endsWith("/GetSupportedMethods");
  }

  /**
   * Recognizes the polls of the toolkit's subscriptions, and the leases of its workers and
   * handlers.
   */
  private static boolean isToolkitBackground(Object message) {
    return switch (message) {
      case ReadEventsRequest read when read.getStream().startsWith("handler:") -> true;
      case ReadEventsRequest read when read.getBackwards() ->
          read.getMaxEvents() == 1
              && (read.hasMatching()
                  ? read.getMatching().getItemsCount() == 0
                  : read.getStream().startsWith("process:"));
      case ReadEventsRequest read -> read.hasMatching() && !read.getLatest();
      case AppendEventsRequest append ->
          append.getWritesList().stream().allMatch(GrpcRequests::isWorkerLease);
      default -> false;
    };
  }

  private static boolean isWorkerLease(StreamAppend write) {
    return write.getStream().startsWith("$$process:")
        || write.getStream().startsWith("handler:")
        || write.getStream().startsWith("$$handler:")
        || (write.getStream().startsWith("process:")
            && write.getEventsList().stream()
                .allMatch(event -> event.getType().equals("ProcessProgress")));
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
              case ByteString bytes when isKey ->
                  keys.add(Printable.decode(bytes.asReadOnlyByteBuffer()));
              case String text when isKey -> keys.add(text);
              default -> collectKeys(content, keys);
            }
          });
    }
  }
}
