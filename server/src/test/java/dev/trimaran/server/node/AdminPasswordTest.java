package dev.trimaran.server.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.client.users.DetailsReq;
import dev.trimaran.events.client.users.UsersGrpc;
import io.grpc.Metadata;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The administrator's first password in a cluster whose nodes all have it in a file. */
@Tag("long")
final class AdminPasswordTest {

  @TempDir Path directory;

  private static boolean logsIn(EventTrio store, int node, String password) {
    var headers = new Metadata();
    headers.put(
        Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER),
        "Basic " + Base64.getEncoder().encodeToString(("admin:" + password).getBytes(UTF_8)));
    var users =
        UsersGrpc.newBlockingStub(store.channel(node))
            .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    var admin = DetailsReq.Options.newBuilder().setLoginName("admin");
    try {
      return users.details(DetailsReq.newBuilder().setOptions(admin).build()).hasNext();
    } catch (StatusRuntimeException e) {
      assertThat(e.getStatus().getCode()).isEqualTo(Code.UNAUTHENTICATED);
      return false;
    }
  }

  /** A hash of each try takes its time, so this asks some times a second. */
  private static void await(EventTrio store, String password) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
    for (int node = 0; node < 3; node++) {
      while (!logsIn(store, node, password)) {
        assertThat(System.nanoTime()).isLessThan(end);
      }
    }
  }

  private String file(String password) throws Exception {
    return "--events-admin-password-file="
        + Files.writeString(directory.resolve(password), password + "\r\n");
  }

  @Test
  void adminGetsThePasswordOfTheFirstStart() throws Exception {
    String on = "--events-authentication=on";
    EventTrio first = new EventTrio(directory, on, file("own"));
    try (first) {
      first.start();
      await(first, "own");
      assertThat(logsIn(first, 1, "changeit")).isFalse();
    }
    try (EventTrio second = first.again(on, file("another")).start()) {
      await(second, "own");
      assertThat(logsIn(second, 2, "another")).isFalse();
    }
  }
}
