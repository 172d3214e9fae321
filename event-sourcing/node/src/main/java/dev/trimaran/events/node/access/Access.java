package dev.trimaran.events.node.access;

import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.events.client.users.UsersGrpc;
import dev.trimaran.events.node.budget.CallMemory;
import dev.trimaran.events.node.cluster.MemberDiscovery;
import dev.trimaran.events.node.group.PersistentGroups;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.EventWriter;
import dev.trimaran.events.node.model.ReadBarrier;
import dev.trimaran.events.node.model.Scavenging;
import dev.trimaran.raft.node.RaftNode;
import io.grpc.BindableService;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The entry point to an event store's access control: its users, their permissions, and the related
 * gRPC services.
 */
public final class Access {

  private final Users users;
  private final CallMemory memory;
  private final DefaultPassword defaultPassword;
  private final @Nullable AccessInterceptor interceptor;

  private Access(
      CallMemory memory,
      Users users,
      DefaultPassword defaultPassword,
      @Nullable AccessInterceptor interceptor) {
    this.users = users;
    this.memory = memory;
    this.defaultPassword = defaultPassword;
    this.interceptor = interceptor;
  }

  /** Creates an instance with authentication disabled. Every caller is an administrator. */
  public static Access open(AccessContext context) {
    Users users = context.users();
    return new Access(
        context.memory(), users, new DefaultPassword(users, new Authenticator(users)), null);
  }

  /**
   * Creates an instance with authentication and authorization enabled.
   *
   * @param requirePasswordChange whether to reject remote callers until the default password of
   *     {@code admin} has been changed
   */
  public static Access guarded(AccessContext context, boolean requirePasswordChange) {
    Users users = context.users();
    var authenticator = new Authenticator(users);
    var defaultPassword = new DefaultPassword(users, authenticator);
    return new Access(
        context.memory(),
        users,
        defaultPassword,
        new AccessInterceptor(
            new StartupBarrier(context.barrier()),
            authenticator,
            new AccessRules(context.reader(), context.memory().account()),
            requirePasswordChange ? defaultPassword : null));
  }

  /**
   * Returns whether {@code admin} is enabled and still has the default password. This method may
   * block while it reads the account.
   */
  public boolean hasDefaultPassword() throws IOException {
    return defaultPassword.isInUse();
  }

  /**
   * Writes the configured passwords to the log, for the users who do not have a password of their
   * own yet. This method blocks until the change is written.
   */
  public void replaceDefaultPasswords() throws IOException {
    users.storeReplacedPasswords();
  }

  /** Returns the users whose stored password is not the configured one. This method blocks. */
  public List<String> usersWithOtherPassword() throws IOException {
    return users.withOtherPassword();
  }

  /**
   * The parts of the node that access control reads and writes.
   *
   * @param passwords the configured first passwords of {@code admin} and {@code ops}, by login
   */
  public record AccessContext(
      EventReader reader,
      EventWriter writer,
      ReadBarrier barrier,
      Clock clock,
      Randomness randomness,
      Map<String, String> passwords,
      CallMemory memory) {

    Users users() {
      return new Users(reader, writer, clock, randomness, passwords, memory.account());
    }
  }

  /**
   * Returns the given services, wrapped in an interceptor that checks every call. If authentication
   * is disabled, only the user management service is wrapped, so that it sees every caller as an
   * administrator.
   */
  public List<ServerServiceDefinition> guard(List<ServerServiceDefinition> services) {
    AccessInterceptor current = interceptor;
    return services.stream()
        .map(service ->
            current != null
                ? ServerInterceptors.intercept(service, current)
                : withAdminIdentity(service))
        .toList();
  }

  private static ServerServiceDefinition withAdminIdentity(ServerServiceDefinition service) {
    return service.getServiceDescriptor().getName().equals(UsersGrpc.SERVICE_NAME)
        ? ServerInterceptors.intercept(service, new AdminInterceptor())
        : service;
  }

  /**
   * Returns whether an {@code authorization} header contains a user's valid credentials. Always
   * returns true if authentication is disabled. This method may block while it reads the account
   * and hashes the password.
   */
  public boolean isAuthenticated(String authorization) {
    return interceptor == null || interceptor.isAuthenticated(authorization);
  }

  /**
   * Returns the user management and operations services.
   *
   * @param scavenging starts and stops the cleanup of deleted events; null if the node does not
   *     support that cleanup
   */
  public List<BindableService> services(
      RaftNode raft,
      MemberDiscovery cluster,
      PersistentGroups groups,
      @Nullable Scavenging scavenging) {
    return List.of(
        new UsersService(users, memory),
        new OperationsService(raft, cluster, groups, scavenging, memory));
  }

  /** Makes every caller an administrator. */
  private static final class AdminInterceptor implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
      Context context = Identity.ANY_ADMIN.attachTo(Context.current());
      return Contexts.interceptCall(context, call, headers, next);
    }
  }
}
