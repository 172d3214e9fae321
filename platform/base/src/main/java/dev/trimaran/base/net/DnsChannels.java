package dev.trimaran.base.net;

import dev.trimaran.base.codec.Address;
import dev.trimaran.base.reflect.NettyVersion;
import io.grpc.ChannelCredentials;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.netty.NettyChannelBuilder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates channels to any {@code host:port}, including IPv6 addresses and names with an underscore.
 *
 * <p>This is the only class of {@code base} that needs gRPC. The module that calls it must depend
 * on {@code grpc-netty}.
 */
public final class DnsChannels {
  private DnsChannels() {}

  @SuppressWarnings("deprecation") // The replacement registers a resolver for the whole JVM.
  public static NettyChannelBuilder builder(String address, ChannelCredentials credentials) {
    NettyVersion.check();
    var builder =
        NettyChannelBuilder.forTarget(
            "dns:///" + address.replace("[", "%5B").replace("]", "%5D"), credentials);
    if (URI.create("//" + address).getHost() != null) {
      return builder;
    }
    return builder.nameResolverFactory(
        new NameResolver.Factory() {
          @Override
          public NameResolver newNameResolver(URI target, NameResolver.Args args) {
            return new Lookup(address, args);
          }

          @Override
          public String getDefaultScheme() {
            return "dns";
          }
        });
  }

  /**
   * Resolves a name that gRPC's own resolver rejects. Only the channel's synchronization context
   * uses it.
   */
  private static final class Lookup extends NameResolver {
    private final String address;
    private final Args args;
    private @Nullable Listener2 listener;
    private boolean isResolving;

    Lookup(String address, Args args) {
      this.address = address;
      this.args = args;
    }

    @Override
    public String getServiceAuthority() {
      return address;
    }

    @Override
    public void start(Listener2 started) {
      listener = started;
      refresh();
    }

    @Override
    public void refresh() {
      if (!isResolving) {
        isResolving = true;
        Objects.requireNonNull(args.getOffloadExecutor())
            .execute(() -> {
              var result = ResolutionResult.newBuilder().setAddressesOrError(resolve()).build();
              args.getSynchronizationContext()
                  .execute(() -> {
                    isResolving = false;
                    if (listener != null) {
                      var _ = listener.onResult2(result);
                    }
                  });
            });
      }
    }

    private StatusOr<List<EquivalentAddressGroup>> resolve() {
      try {
        Address node = Address.parse(address);
        return StatusOr.fromValue(
            Stream.of(InetAddress.getAllByName(node.host()))
                .map(host -> new EquivalentAddressGroup(new InetSocketAddress(host, node.port())))
                .toList());
      } catch (UnknownHostException | IllegalArgumentException e) {
        return StatusOr.fromStatus(
            Status.UNAVAILABLE.withDescription("cannot resolve " + address).withCause(e));
      }
    }

    @Override
    public void shutdown() {
      listener = null;
    }
  }
}
