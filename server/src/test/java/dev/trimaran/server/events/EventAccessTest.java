package dev.trimaran.server.events;

import static dev.trimaran.server.InProcessCluster.join;
import static dev.trimaran.server.InProcessCluster.single;
import static dev.trimaran.server.InProcessCluster.startReady;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import dev.trimaran.events.client.features.ServerFeaturesGrpc;
import dev.trimaran.events.client.gossip.GossipGrpc;
import dev.trimaran.events.client.operations.OperationsGrpc;
import dev.trimaran.events.client.operations.StartScavengeReq;
import dev.trimaran.events.client.rpc.Code;
import dev.trimaran.events.client.shared.AccessDenied;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.shared.StreamIdentifier;
import dev.trimaran.events.client.shared.UUID;
import dev.trimaran.events.client.streams.AppendReq;
import dev.trimaran.events.client.streams.AppendResp;
import dev.trimaran.events.client.streams.BatchAppendReq;
import dev.trimaran.events.client.streams.BatchAppendResp;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.events.client.streams.ReadResp;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.events.client.users.ChangePasswordReq;
import dev.trimaran.events.client.users.CreateReq;
import dev.trimaran.events.client.users.DeleteReq;
import dev.trimaran.events.client.users.DetailsReq;
import dev.trimaran.events.client.users.DisableReq;
import dev.trimaran.events.client.users.UsersGrpc;
import dev.trimaran.server.RunningRoles;
import dev.trimaran.server.config.ServerConfig;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests authentication and authorization over gRPC. */
@Tag("slow")
class EventAccessTest {

  private static final String ADMIN = "admin:changeit";

  @TempDir Path directory;

  private RunningRoles node;
  private ManagedChannel channel;

  @BeforeEach
  void start() throws Exception {
    ServerConfig config = single(directory, "--roles=events", "--events-authentication=on");
    node = startReady(config);
    channel =
        NettyChannelBuilder.forAddress("127.0.0.1", requireNonNull(node.events()).address().port())
            .usePlaintext()
            .build();
  }

  @AfterEach
  void stop() {
    channel.shutdownNow();
    node.close();
  }

  private static <S extends AbstractStub<S>> S as(String credentials, S stub) {
    if (credentials.isEmpty()) {
      return stub;
    }
    Metadata headers = new Metadata();
    byte[] bytes = credentials.getBytes(StandardCharsets.UTF_8);
    headers.put(
        Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER),
        "Basic " + Base64.getEncoder().encodeToString(bytes));
    return stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  private UsersGrpc.UsersBlockingStub users(String credentials) {
    return as(credentials, UsersGrpc.newBlockingStub(channel));
  }

  private static StatusRuntimeException refusal(Runnable call) {
    StatusRuntimeException refused = catchThrowableOfType(StatusRuntimeException.class, call::run);
    assertThat(refused).isNotNull();
    return refused;
  }

  private static String kind(StatusRuntimeException refusal) {
    Metadata trailers = refusal.getTrailers();
    String kind =
        trailers == null
            ? null
            : trailers.get(Metadata.Key.of("exception", Metadata.ASCII_STRING_MARSHALLER));
    return String.valueOf(kind);
  }

  private static Status.Code code(Runnable call) {
    return refusal(call).getStatus().getCode();
  }

  private void create(String login, String... groups) {
    users(ADMIN)
        .create(
            CreateReq.newBuilder()
                .setOptions(
                    CreateReq.Options.newBuilder()
                        .setLoginName(login)
                        .setPassword("secret")
                        .setFullName("Somebody")
                        .addAllGroups(List.of(groups)))
                .build());
  }

  private static StreamIdentifier stream(String name) {
    return StreamIdentifier.newBuilder().setStreamName(ByteString.copyFromUtf8(name)).build();
  }

  private void append(String credentials, String stream, String type, String data) {
    CompletableFuture<AppendResp> done = new CompletableFuture<>();
    StreamObserver<AppendReq> call =
        as(credentials, StreamsGrpc.newStub(channel))
            .append(
                new StreamObserver<>() {
                  @Override
                  public void onNext(AppendResp answer) {
                    done.complete(answer);
                  }

                  @Override
                  public void onError(Throwable failure) {
                    done.completeExceptionally(failure);
                  }

                  @Override
                  public void onCompleted() {}
                });
    call.onNext(
        AppendReq.newBuilder()
            .setOptions(
                AppendReq.Options.newBuilder()
                    .setStreamIdentifier(stream(stream))
                    .setAny(Empty.getDefaultInstance()))
            .build());
    call.onNext(
        AppendReq.newBuilder()
            .setProposedMessage(
                AppendReq.ProposedMessage.newBuilder()
                    .setId(UUID.newBuilder().setString(java.util.UUID.randomUUID().toString()))
                    .putMetadata("type", type)
                    .putMetadata("content-type", "application/json")
                    .setData(ByteString.copyFromUtf8(data)))
            .build());
    call.onCompleted();
    try {
      join(done);
    } catch (CompletionException e) {
      if (e.getCause() instanceof StatusRuntimeException status) {
        throw status;
      }
      throw e;
    }
  }

  /** Returns a stream's event data, with links resolved. An empty name selects {@code $all}. */
  private List<String> read(String credentials, String stream) {
    ReadReq.Options.Builder options =
        ReadReq.Options.newBuilder()
            .setCount(100)
            .setResolveLinks(true)
            .setNoFilter(Empty.getDefaultInstance())
            .setUuidOption(
                ReadReq.Options.UUIDOption.newBuilder().setString(Empty.getDefaultInstance()));
    if (stream.isEmpty()) {
      options.setAll(ReadReq.Options.AllOptions.newBuilder().setStart(Empty.getDefaultInstance()));
    } else {
      options.setStream(
          ReadReq.Options.StreamOptions.newBuilder()
              .setStreamIdentifier(stream(stream))
              .setStart(Empty.getDefaultInstance()));
    }
    Iterator<ReadResp> answers =
        as(credentials, StreamsGrpc.newBlockingStub(channel))
            .read(ReadReq.newBuilder().setOptions(options).build());
    List<String> data = new ArrayList<>();
    answers.forEachRemaining(answer -> {
      if (answer.hasEvent()) {
        data.add(
            answer.getEvent().hasEvent()
                ? answer.getEvent().getEvent().getData().toStringUtf8()
                : "unresolved");
      }
    });
    return data;
  }

  /** One unauthorized append does not close a batch call. */
  @Test
  void aBatchRejectsOnlyTheUnauthorizedAppend() throws Exception {
    create("joe");
    BlockingClientCall<BatchAppendReq, BatchAppendResp> call =
        as("joe:secret", StreamsGrpc.newBlockingV2Stub(channel)).batchAppend();
    call.write(batch("$secret"));
    call.write(batch("open"));
    BatchAppendResp first = Objects.requireNonNull(call.read(20, TimeUnit.SECONDS));
    BatchAppendResp second = Objects.requireNonNull(call.read(20, TimeUnit.SECONDS));
    assertThat(first.getError().getCode()).isEqualTo(Code.PERMISSION_DENIED);
    assertThat(first.getError().getDetails().is(AccessDenied.class)).isTrue();
    assertThat(second.hasSuccess()).isTrue();
    call.halfClose();
  }

  private static BatchAppendReq batch(String stream) {
    return BatchAppendReq.newBuilder()
        .setCorrelationId(UUID.newBuilder().setString(java.util.UUID.randomUUID().toString()))
        .setOptions(
            BatchAppendReq.Options.newBuilder()
                .setStreamIdentifier(stream(stream))
                .setAny(com.google.protobuf.Empty.getDefaultInstance()))
        .setIsFinal(true)
        .build();
  }

  @Test
  void anonymousClientsCanDiscoverTheClusterButCannotReadOrAppend() {
    Empty empty = Empty.getDefaultInstance();
    assertThat(ServerFeaturesGrpc.newBlockingStub(channel).getSupportedMethods(empty)).isNotNull();
    assertThat(GossipGrpc.newBlockingStub(channel).read(empty).getMembersCount()).isEqualTo(1);
    assertThat(kind(refusal(() -> read("", "s")))).isEqualTo("access-denied");
    assertThat(kind(refusal(() -> append("", "s", "t", "{}")))).isEqualTo("access-denied");
    assertThat(code(() -> read("admin:wrong", "s"))).isEqualTo(Status.Code.UNAUTHENTICATED);
    assertThat(code(() -> read("nobody:changeit", "s"))).isEqualTo(Status.Code.UNAUTHENTICATED);
    append(ADMIN, "s", "t", "1");
    assertThat(read(ADMIN, "s")).containsExactly("1");
    assertThat(read("ops:changeit", "s")).containsExactly("1");
  }

  @Test
  void createsDisablesAndDeletesUsersAndChangesPasswords() {
    create("ann", "readers");
    assertThat(kind(refusal(() -> create("ann")))).isEqualTo("user-conflict");
    append("ann:secret", "s", "t", "1");
    assertThat(kind(refusal(() -> users("ann:secret").disable(DisableReq.getDefaultInstance()))))
        .isEqualTo("access-denied");
    var self =
        DetailsReq.newBuilder()
            .setOptions(DetailsReq.Options.newBuilder().setLoginName("ann"))
            .build();
    var details = users("ann:secret").details(self).next().getUserDetails();
    assertThat(details.getFullName()).isEqualTo("Somebody");
    assertThat(details.getGroupsList()).containsExactly("readers");
    List<String> logins = new ArrayList<>();
    users(ADMIN)
        .details(DetailsReq.getDefaultInstance())
        .forEachRemaining(user -> logins.add(user.getUserDetails().getLoginName()));
    assertThat(logins).containsExactly("admin", "ops", "ann");

    assertThat(code(() -> changePassword("ann:secret", "ann", "secret", "")))
        .isEqualTo(Status.Code.INVALID_ARGUMENT);
    changePassword("ann:secret", "ann", "secret", "better");
    assertThat(code(() -> read("ann:secret", "s"))).isEqualTo(Status.Code.UNAUTHENTICATED);
    assertThat(read("ann:better", "s")).containsExactly("1");
    assertThat(kind(refusal(() -> changePassword("ann:better", "ann", "not it", "any"))))
        .isEqualTo("access-denied");
    assertThat(kind(refusal(() -> changePassword("ann:better", "admin", "changeit", "mine"))))
        .isEqualTo("access-denied");

    users(ADMIN)
        .disable(
            DisableReq.newBuilder()
                .setOptions(DisableReq.Options.newBuilder().setLoginName("ann"))
                .build());
    assertThat(code(() -> read("ann:better", "s"))).isEqualTo(Status.Code.UNAUTHENTICATED);
    delete("ann");
    assertThat(kind(refusal(() -> delete("ann")))).isEqualTo("user-not-found");
    create("ann");
    assertThat(read("ann:secret", "s")).containsExactly("1");
  }

  private void changePassword(String credentials, String login, String current, String next) {
    var _ =
        users(credentials)
            .changePassword(
                ChangePasswordReq.newBuilder()
                    .setOptions(
                        ChangePasswordReq.Options.newBuilder()
                            .setLoginName(login)
                            .setCurrentPassword(current)
                            .setNewPassword(next))
                    .build());
  }

  private void delete(String login) {
    var _ =
        users(ADMIN)
            .delete(
                DeleteReq.newBuilder()
                    .setOptions(DeleteReq.Options.newBuilder().setLoginName(login))
                    .build());
  }

  @Test
  void theDefaultUsersCanBeChangedAndDeleted() {
    changePassword(ADMIN, "admin", "changeit", "changed");
    assertThat(code(() -> read(ADMIN, "s"))).isEqualTo(Status.Code.UNAUTHENTICATED);
    var ops =
        DeleteReq.newBuilder()
            .setOptions(DeleteReq.Options.newBuilder().setLoginName("ops"))
            .build();
    assertThat(users("admin:changed").delete(ops)).isNotNull();
    assertThat(code(() -> read("ops:changeit", "s"))).isEqualTo(Status.Code.UNAUTHENTICATED);
  }

  @Test
  void enforcesTheAclInStreamMetadata() {
    create("ann", "readers");
    create("bob");
    append(ADMIN, "hidden", "t", "1");
    append(
        ADMIN,
        "$$hidden",
        "$metadata",
        "{\"$acl\":{\"$r\":[\"readers\"],\"$w\":\"$admins\",\"$mw\":\"ann\"}}");
    assertThat(read("ann:secret", "hidden")).containsExactly("1");
    assertThat(kind(refusal(() -> read("bob:secret", "hidden")))).isEqualTo("access-denied");
    assertThat(kind(refusal(() -> append("ann:secret", "hidden", "t", "2"))))
        .isEqualTo("access-denied");
    assertThat(kind(refusal(() -> append("bob:secret", "$$hidden", "$metadata", "{}"))))
        .isEqualTo("access-denied");
    append("ann:secret", "$$hidden", "$metadata", "{}");
    assertThat(read("bob:secret", "hidden")).containsExactly("1");
  }

  @Test
  void systemStreamsRequireAnAdminUnlessTheDefaultAclGrantsAccess() {
    create("bob");
    append(ADMIN, "s", "t", "1");
    assertThat(kind(refusal(() -> read("bob:secret", "")))).isEqualTo("access-denied");
    assertThat(read(ADMIN, "")).contains("1");
    append(
        ADMIN,
        "$settings",
        "$settings",
        "{\"$systemStreamAcl\":{\"$r\":\"$all\"},\"$userStreamAcl\":{\"$w\":\"$ops\"}}");
    assertThat(read("bob:secret", "")).contains("1").noneMatch(data -> data.contains("salt"));
    assertThat(read(ADMIN, "")).anyMatch(data -> data.contains("salt"));
    assertThat(kind(refusal(() -> append("bob:secret", "s", "t", "2")))).isEqualTo("access-denied");
    assertThat(read("bob:secret", "s")).containsExactly("1");
    assertThat(kind(refusal(() -> read("bob:secret", "$user-bob")))).isEqualTo("access-denied");
  }

  @Test
  void resolvingALinkDoesNotBypassPermissions() {
    create("bob");
    append(ADMIN, "s", "t", "1");
    append("bob:secret", "links", "$>", "0@$user-bob");
    append("bob:secret", "links", "$>", "0@s");
    assertThat(read("bob:secret", "links")).containsExactly("unresolved", "1");
    assertThat(read(ADMIN, "links")).hasSize(2).noneMatch("unresolved"::equals);
  }

  @Test
  void maintenanceCallsRequireAnOperator() {
    create("bob");
    var scavenge = StartScavengeReq.getDefaultInstance();
    var stub = OperationsGrpc.newBlockingStub(channel);
    assertThat(kind(refusal(() -> as("bob:secret", stub).startScavenge(scavenge))))
        .isEqualTo("access-denied");
    assertThat(as("ops:changeit", stub).mergeIndexes(Empty.getDefaultInstance())).isNotNull();
  }

  @Test
  void openCallsEndWhenTheirUserLosesAccess() throws Exception {
    create("joe");
    var streams = as("joe:secret", StreamsGrpc.newBlockingV2Stub(channel));
    var appends = streams.batchAppend();
    appends.write(batch("open"));
    assertThat(appends.read(20, TimeUnit.SECONDS)).isNotNull();
    Empty empty = Empty.getDefaultInstance();
    var options =
        ReadReq.Options.newBuilder()
            .setStream(
                ReadReq.Options.StreamOptions.newBuilder()
                    .setStreamIdentifier(stream("s"))
                    .setStart(empty))
            .setSubscription(ReadReq.Options.SubscriptionOptions.getDefaultInstance())
            .setNoFilter(empty)
            .setUuidOption(ReadReq.Options.UUIDOption.newBuilder().setString(empty));
    Iterator<ReadResp> subscription =
        as("joe:secret", StreamsGrpc.newBlockingStub(channel))
            .withDeadlineAfter(20, TimeUnit.SECONDS)
            .read(ReadReq.newBuilder().setOptions(options).build());
    assertThat(subscription.next().hasConfirmation()).isTrue();

    append(ADMIN, "$$s", "$metadata", "{\"$acl\":{\"$r\":\"ann\"}}");
    assertThat(kind(refusal(() -> subscription.forEachRemaining(_ -> {}))))
        .isEqualTo("access-denied");
    appends.write(batch("open"));
    assertThat(appends.read(20, TimeUnit.SECONDS)).isNotNull();
    delete("joe");
    assertThatThrownBy(() -> appends.read(20, TimeUnit.SECONDS))
        .hasMessageContaining("the account of the user joe has changed");
  }
}
