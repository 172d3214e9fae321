package dev.trimaran.raft.kv.api;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.trimaran.testsupport.Await;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.Assertions;

/** Calls methods by their bare name, with requests in protobuf's text format. */
public record AuthClient(ApiFixture fixture, Channel channel) {

  public static final String OK = "OK";
  public static final String DENIED = "PERMISSION_DENIED etcdserver: permission denied";
  public static final String NO_USER = "INVALID_ARGUMENT etcdserver: user name is empty";
  public static final String BAD_TOKEN = "UNAUTHENTICATED etcdserver: invalid auth token";

  public static AuthClient anonymous(ApiFixture fixture) {
    return new AuthClient(fixture, fixture.channel);
  }

  /** Enables authentication and returns a client for root, whose password is "root". */
  public static AuthClient enable(ApiFixture fixture) {

    AuthClient anonymous = anonymous(fixture);
    anonymous.call("UserAdd", "name: 'root' password: 'root'");
    anonymous.call("UserGrantRole", "user: 'root' role: 'root'");
    anonymous.call("AuthEnable", "");
    return anonymous.login("root", "root");
  }

  /** Adds a user with a role of the same name, and logs in. The password is the name. */
  public AuthClient addUser(String name, String... permissions) {
    call("UserAdd", "name: '%s' password: '%s'".formatted(name, name));
    call("RoleAdd", "name: '%s'".formatted(name));
    call("UserGrantRole", "user: '%s' role: '%s'".formatted(name, name));
    for (String permission : permissions) {
      call("RoleGrantPermission", "name: '%s' perm {%s}".formatted(name, permission));
    }
    return login(name, name);
  }

  public String token(String user, String password) {
    Message response = call("Authenticate", "name: '%s' password: '%s'".formatted(user, password));
    return (String) response.getField(response.getDescriptorForType().findFieldByName("token"));
  }

  public AuthClient login(String user, String password) {
    return with("token", token(user, password));
  }

  public AuthClient with(String header, String value) {
    var headers = new Metadata();
    headers.put(Metadata.Key.of(header, Metadata.ASCII_STRING_MARSHALLER), value);
    return new AuthClient(
        fixture,
        ClientInterceptors.intercept(
            fixture.channel, MetadataUtils.newAttachHeadersInterceptor(headers)));
  }

  /** Makes a call that must succeed, and returns its first response. */
  public Message call(String method, String request) {
    Call call = open(method).send(request).finish();
    Assertions.assertThat(call.outcome()).as("%s %s", method, request).isEqualTo(OK);
    return call.responses.next();
  }

  /** Returns "OK", or the code and text of the error. */
  public String outcome(String method, String request) {
    return open(method).send(request).finish().outcome();
  }

  @SuppressWarnings("unchecked") // All requests and responses are protobuf messages.
  public Call open(String name) {
    var method =
        (MethodDescriptor<Message, Message>)
            fixture.api.services().stream()
                .flatMap(service -> service.getServiceDescriptor().getMethods().stream())
                .filter(candidate -> name.equals(candidate.getBareMethodName()))
                .findFirst()
                .orElseThrow();
    var marshaller = (PrototypeMarshaller<Message>) method.getRequestMarshaller();
    return new Call(
        channel.newCall(
            method.toBuilder().setType(MethodDescriptor.MethodType.BIDI_STREAMING).build(),
            CallOptions.DEFAULT.withDeadlineAfter(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS)),
        requireNonNull(marshaller.getMessagePrototype()));
  }

  /** An open call of any type. */
  public static final class Call {

    private final CollectingObserver<Message> responses = new CollectingObserver<>();
    private final StreamObserver<Message> requests;
    private final Message prototype;

    private Call(ClientCall<Message, Message> call, Message prototype) {
      this.requests = ClientCalls.asyncBidiStreamingCall(call, responses);
      this.prototype = prototype;
    }

    public Call send(String request) {
      try {
        Message.Builder builder = prototype.newBuilderForType();
        TextFormat.merge(request, builder);
        requests.onNext(builder.build());
      } catch (TextFormat.ParseException e) {
        throw new AssertionError(e);
      }
      return this;
    }

    public Call finish() {
      requests.onCompleted();
      return this;
    }

    /** Waits for the next response and returns it in text format. */
    public String next() {
      return text(responses.next());
    }

    /** Waits for the end of the call. */
    public String outcome() {
      Status status = responses.end();
      return status.isOk() ? OK : status.getCode() + " " + status.getDescription();
    }
  }

  /** Returns a message in text format, on one line and without its header. */
  public static String text(Message message) {
    return TextFormat.printer()
        .emittingSingleLine(true)
        .printToString(message)
        .replaceAll("header \\{[^}]*}", "")
        .strip();
  }
}
