package dev.trimaran.cli.member;

import dev.trimaran.cli.connection.Login;
import dev.trimaran.cli.connection.StoreConnection;
import dev.trimaran.client.config.Service;
import dev.trimaran.operations.connection.member.MemberClient;
import dev.trimaran.operations.local.LocalMembers;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Options for connecting to the member service. The key-value store and the event store both serve
 * it, each to its own users.
 */
final class MemberOptions extends StoreConnection {

  @Option(
      names = "--user",
      paramLabel = "NAME",
      description =
          "User to authenticate as, in the system whose port --endpoints names. Changes need the role"
              + " root in the key-value store, or the group $admins in the event store.")
  @Nullable String user;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description =
          "File whose first line is the user's password (default: the password in"
              + " $TRIMARAN_KV_PASSWORD if set, otherwise in $TRIMARAN_EVENTS_PASSWORD).")
  @Nullable Path passwordFile;

  @Override
  protected Login login() {
    return Login.of(user, passwordFile);
  }

  @Override
  protected Service loginService() {
    boolean hasOnlyEventsPassword = Service.EVENTS.hasPassword() && !Service.KV.hasPassword();
    return user != null && hasExplicitEndpoints() && hasOnlyEventsPassword
        ? Service.EVENTS
        : Service.KV;
  }

  MemberClient open() {
    return new MemberClient(endpoints(), credentials(), timeout());
  }

  /** Returns the local cluster that the endpoints were taken from, if any. */
  Optional<LocalMembers> local() {
    return localDirectory().map(LocalMembers::in);
  }
}
