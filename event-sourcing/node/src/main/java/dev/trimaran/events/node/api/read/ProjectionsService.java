package dev.trimaran.events.node.api.read;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import dev.trimaran.events.client.projections.CreateReq;
import dev.trimaran.events.client.projections.CreateResp;
import dev.trimaran.events.client.projections.DeleteReq;
import dev.trimaran.events.client.projections.DeleteResp;
import dev.trimaran.events.client.projections.DisableReq;
import dev.trimaran.events.client.projections.DisableResp;
import dev.trimaran.events.client.projections.EnableReq;
import dev.trimaran.events.client.projections.EnableResp;
import dev.trimaran.events.client.projections.ProjectionsGrpc;
import dev.trimaran.events.client.projections.ResetReq;
import dev.trimaran.events.client.projections.ResetResp;
import dev.trimaran.events.client.projections.ResultReq;
import dev.trimaran.events.client.projections.ResultResp;
import dev.trimaran.events.client.projections.StateReq;
import dev.trimaran.events.client.projections.StateResp;
import dev.trimaran.events.client.projections.StatisticsReq;
import dev.trimaran.events.client.projections.StatisticsResp;
import dev.trimaran.events.client.projections.UpdateReq;
import dev.trimaran.events.client.projections.UpdateResp;
import dev.trimaran.events.client.shared.Empty;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.List;

/**
 * A minimal implementation of KurrentDB's Projections service. The server runs no projections, but
 * its index provides the streams that three of KurrentDB's system projections would write. These
 * three projections are reported as running. A request that would not change them, such as a
 * request to enable one, succeeds. All other requests return an error that suggests alternatives.
 */
public final class ProjectionsService extends ProjectionsGrpc.ProjectionsImplBase {

  private static final String BY_CATEGORY = "$by_category";

  /** The system projections whose streams the index provides. */
  private static final List<String> BUILT_IN = List.of(BY_CATEGORY, "$by_event_type", "$streams");

  /**
   * The only {@code $by_category} configuration that the index implements: the category ends at the
   * first dash. Each element is one line of the configuration.
   */
  private static final List<String> CATEGORY_RULE = List.of("first", "-");

  private static final Value NO_STATE =
      Value.newBuilder().setStructValue(Struct.getDefaultInstance()).build();

  /**
   * A KurrentDB system projection that this server does not provide, with the name prefix of the
   * streams that it would write.
   */
  private record Unsupported(String name, String prefix, String alternative) {

    StatusRuntimeException failure() {
      return unimplemented(
          "the system projection "
              + name
              + " is unsupported, so the streams "
              + prefix
              + "* get no events; "
              + alternative);
    }
  }

  private static final List<Unsupported> UNSUPPORTED =
      List.of(
          new Unsupported("$stream_by_category", "$category-", "read $streams and filter by name"),
          new Unsupported(
              "$by_correlation_id",
              "$bc-",
              "tag events with the correlation id and query the tag"));

  /** Rejects the name of a stream that only an unsupported system projection would write. */
  static void rejectUnsupportedProjectionStream(String stream) {
    for (Unsupported projection : UNSUPPORTED) {
      if (stream.startsWith(projection.prefix)) {
        throw projection.failure();
      }
    }
  }

  private static StatusRuntimeException unimplemented(String text) {
    return Status.UNIMPLEMENTED.withDescription(text).asRuntimeException();
  }

  private static StatusRuntimeException projectionsUnsupported() {
    return unimplemented(
        "this server does not run projections; the streams $ce-CATEGORY and $et-TYPE are always"
            + " available, and you can build other streams with a subscriber");
  }

  /** Returns the error for a projection that is not built in. */
  private static StatusRuntimeException unknown(String name) {
    for (Unsupported projection : UNSUPPORTED) {
      if (projection.name.equals(name)) {
        return projection.failure();
      }
    }
    return Status.NOT_FOUND
        .withDescription(
            "Projection '"
                + name
                + "' not found; this server has only "
                + String.join(", ", BUILT_IN))
        .asRuntimeException();
  }

  private static <R> void succeed(String name, R response, StreamObserver<R> observer) {
    if (BUILT_IN.contains(name)) {
      observer.onNext(response);
      observer.onCompleted();
    } else {
      observer.onError(unknown(name));
    }
  }

  private static void reject(String name, String action, StreamObserver<?> observer) {
    observer.onError(
        BUILT_IN.contains(name)
            ? unimplemented(
                name
                    + " cannot be "
                    + action
                    + ": its streams are part of the index and always exist,"
                    + " and a category ends at the first dash")
            : unknown(name));
  }

  @Override
  public void create(CreateReq request, StreamObserver<CreateResp> observer) {
    observer.onError(projectionsUnsupported());
  }

  @Override
  public void update(UpdateReq request, StreamObserver<UpdateResp> observer) {
    UpdateReq.Options options = request.getOptions();
    String query = options.getQuery();
    boolean unchanged =
        options.getName().equals(BY_CATEGORY)
            ? query.strip().lines().toList().equals(CATEGORY_RULE)
            : query.isBlank();
    if (unchanged && (!options.hasEmitEnabled() || options.getEmitEnabled())) {
      succeed(options.getName(), UpdateResp.getDefaultInstance(), observer);
    } else {
      reject(options.getName(), "changed", observer);
    }
  }

  @Override
  public void delete(DeleteReq request, StreamObserver<DeleteResp> observer) {
    reject(request.getOptions().getName(), "deleted", observer);
  }

  @Override
  public void statistics(StatisticsReq request, StreamObserver<StatisticsResp> observer) {
    StatisticsReq.Options options = request.getOptions();
    switch (options.getModeCase()) {
      case NAME -> succeed(options.getName(), running(options.getName()), observer);
      case ALL, CONTINUOUS, MODE_NOT_SET -> {
        BUILT_IN.forEach(name -> observer.onNext(running(name)));
        observer.onCompleted();
      }
      case TRANSIENT, ONE_TIME -> observer.onCompleted();
    }
  }

  /**
   * Returns the status of a built-in projection. Such a projection never lags, because the index is
   * updated with each event.
   */
  private static StatisticsResp running(String name) {
    return StatisticsResp.newBuilder()
        .setDetails(
            StatisticsResp.Details.newBuilder()
                .setName(name)
                .setEffectiveName(name)
                .setMode("Continuous")
                .setStatus("Running")
                .setProgress(100))
        .build();
  }

  @Override
  public void disable(DisableReq request, StreamObserver<DisableResp> observer) {
    reject(request.getOptions().getName(), "disabled", observer);
  }

  @Override
  public void enable(EnableReq request, StreamObserver<EnableResp> observer) {
    succeed(request.getOptions().getName(), EnableResp.getDefaultInstance(), observer);
  }

  /**
   * Succeeds without doing anything. A reset would rebuild the projection's streams from the log,
   * and the index already provides the same result.
   */
  @Override
  public void reset(ResetReq request, StreamObserver<ResetResp> observer) {
    succeed(request.getOptions().getName(), ResetResp.getDefaultInstance(), observer);
  }

  @Override
  public void state(StateReq request, StreamObserver<StateResp> observer) {
    succeed(
        request.getOptions().getName(),
        StateResp.newBuilder().setState(NO_STATE).build(),
        observer);
  }

  @Override
  public void result(ResultReq request, StreamObserver<ResultResp> observer) {
    succeed(
        request.getOptions().getName(),
        ResultResp.newBuilder().setResult(NO_STATE).build(),
        observer);
  }

  @Override
  public void restartSubsystem(Empty request, StreamObserver<Empty> observer) {
    observer.onError(projectionsUnsupported());
  }
}
