package dev.trimaran.server.differential;

import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dev.trimaran.server.cluster.HttpExchange;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import java.io.IOException;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Unary calls through a JSON gateway, each in a seeded mix of the styles that clients write. */
final class JsonCalls {

  private final String endpoint;
  private final Random styles;

  JsonCalls(String endpoint, long seed) {
    this.endpoint = endpoint;
    this.styles = new Random(seed);
  }

  /** Fails with the status that the gateway reports. */
  CompletableFuture<Message> call(Rpc rpc, Message request) {
    try (var exchange = HttpExchange.post(endpoint, path(rpc), print(request))) {
      String body = exchange.body();
      if (exchange.status() != 200) {
        JsonNode error = JsonMapper.shared().readTree(body);
        return CompletableFuture.failedFuture(
            Status.fromCodeValue(error.path("code").asInt())
                .withDescription(error.path("message").asString())
                .asException());
      }
      var marshaller = (PrototypeMarshaller<Message>) rpc.method().getResponseMarshaller();
      var response = Objects.requireNonNull(marshaller.getMessagePrototype()).newBuilderForType();
      JsonFormat.parser().merge(body, response);
      return CompletableFuture.completedFuture(response.build());
    } catch (IOException e) {
      return CompletableFuture.failedFuture(
          Status.UNAVAILABLE.withDescription(e.toString()).asException());
    }
  }

  private String print(Message request) throws IOException {
    JsonFormat.Printer printer = JsonFormat.printer();
    printer = styles.nextBoolean() ? printer.preservingProtoFieldNames() : printer;
    printer = styles.nextBoolean() ? printer.printingEnumsAsInts() : printer;
    printer = styles.nextBoolean() ? printer.alwaysPrintFieldsWithNoPresence() : printer;
    String json = printer.print(request);
    if (styles.nextBoolean()) { // Numbers without quotes.
      json = json.replaceAll("(?<!key|value|end|End)\": \"(-?[0-9]+)\"", "\": $1");
    }
    if (styles.nextBoolean()) { // Base64 with a line break, as MIME encoders write it.
      json = json.replace("=\"", "=\\r\\n\"");
    }
    return json;
  }

  private static String path(Rpc rpc) {
    return switch (rpc) {
      case RANGE -> "kv/range";
      case PUT -> "kv/put";
      case DELETE_RANGE -> "kv/deleterange";
      case TXN -> "kv/txn";
      case COMPACT -> "kv/compaction";
      case LEASE_GRANT -> "lease/grant";
      case LEASE_REVOKE -> "lease/revoke";
      case LEASE_TIME_TO_LIVE -> "lease/timetolive";
      case LEASE_LEASES -> "lease/leases";
    };
  }
}
