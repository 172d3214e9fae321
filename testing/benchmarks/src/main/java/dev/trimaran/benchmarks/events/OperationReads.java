package dev.trimaran.benchmarks.events;

import com.google.protobuf.ByteString;
import dev.trimaran.benchmarks.load.GrpcMessage;
import dev.trimaran.benchmarks.load.Workload;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.shared.StreamIdentifier;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.ReadReq.Options;
import dev.trimaran.events.client.streams.ReadReq.Options.FilterOptions.Expression;
import io.netty.buffer.ByteBuf;
import java.util.SplittableRandom;

/** The requests of an {@link Operation.Read} in KurrentDB's protocol, for one client. */
final class OperationReads implements Workload {

  private static final Empty EMPTY = Empty.getDefaultInstance();

  private final Operation.Read read;
  private final SplittableRandom random = new SplittableRandom(48);
  private final EventParser parser = new EventParser();
  private long start;

  OperationReads(Operation.Read read) {
    this.read = read;
  }

  static StreamIdentifier identifier(String stream) {
    return StreamIdentifier.newBuilder().setStreamName(ByteString.copyFromUtf8(stream)).build();
  }

  /** Returns the request for a subscription that starts with a revision. */
  static ReadReq subscription(String stream, long from) {
    var start = from == 0 ? stream(stream).setStart(EMPTY) : stream(stream).setRevision(from - 1);
    return ReadReq.newBuilder()
        .setOptions(
            options()
                .setStream(start)
                .setSubscription(Options.SubscriptionOptions.getDefaultInstance()))
        .build();
  }

  private static Options.Builder options() {
    return Options.newBuilder()
        .setNoFilter(EMPTY)
        .setUuidOption(Options.UUIDOption.newBuilder().setStructured(EMPTY));
  }

  private static Options.StreamOptions.Builder stream(String name) {
    return Options.StreamOptions.newBuilder().setStreamIdentifier(identifier(name));
  }

  private Options.Builder inStream(String name) {
    return options().setStream(stream(name).setRevision(start));
  }

  private Options.Builder inLog() {
    var position = Options.Position.newBuilder().setCommitPosition(start).setPreparePosition(start);
    return options().setAll(Options.AllOptions.newBuilder().setPosition(position));
  }

  private Options.Builder byType(Expression.Builder type) {
    return inLog().setFilter(Options.FilterOptions.newBuilder().setEventType(type).setCount(EMPTY));
  }

  @Override
  public String path() {
    return RequestFields.SERVICE + "Read";
  }

  @Override
  public void write(ByteBuf out, int client) {
    parser.reset();
    start = read.start(random);
    Operation.History history = read.history();
    var backward = Options.ReadDirection.Backwards;
    Options.Builder options =
        switch (read.selection()) {
          case STREAM -> inStream(history.stream);
          case STREAM_BACKWARD -> inStream(history.stream).setReadDirection(backward);
          case STREAM_END ->
              options().setStream(stream(history.stream).setEnd(EMPTY)).setReadDirection(backward);
          case ALL_BACKWARD -> inLog().setReadDirection(backward);
          case TYPE_PREFIX -> byType(Expression.newBuilder().addPrefix(history.type));
          case TYPE_REGEX -> byType(Expression.newBuilder().setRegex("^" + history.type));
          case CATEGORY -> inStream("$ce-" + history.type).setResolveLinks(true);
        };
    int messageStart = GrpcMessage.begin(out);
    out.writeBytes(
        ReadReq.newBuilder().setOptions(options.setCount(read.events())).build().toByteArray());
    GrpcMessage.end(out, messageStart);
  }

  @Override
  public void received(ByteBuf piece, int client) {
    parser.add(piece);
  }

  @Override
  public boolean isCorrect(int client, int capturedByte, int bytes) {
    return read.isCorrect(start, parser.events(), parser.last());
  }
}
