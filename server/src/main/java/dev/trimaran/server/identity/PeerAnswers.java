package dev.trimaran.server.identity;

import dev.trimaran.base.tls.Tls;
import dev.trimaran.io.net.Inquiry;
import dev.trimaran.raft.node.membership.runtime.ReleaseCheck;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.tls.ServerTls;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The result of asking several peer addresses for their {@link ClusterFile}.
 *
 * @param members the answers of running members, with the newest member list first
 * @param oldReleases the addresses of nodes of release 0.1.0 or 0.2.0, which reject the question
 * @param failures for each other address, the reason why there is no answer
 * @param tlsFailures the failed addresses at which a process listens, but TLS prevents an answer
 */
public record PeerAnswers(
    List<Answer> members,
    List<HostPort> oldReleases,
    List<String> failures,
    List<HostPort> tlsFailures) {

  /** How long to wait for the slowest address. */
  static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** The identity of the member that runs at {@code address}. */
  public record Answer(HostPort address, NodeIdentity identity, Profile profile) {
    public Answer(HostPort address, NodeIdentity identity) {
      this(address, identity, Profile.UNKNOWN);
    }
  }

  public PeerAnswers {
    members =
        members.stream()
            .sorted(Comparator.comparingLong(answer -> -answer.identity().list().version()))
            .toList();
    oldReleases = List.copyOf(oldReleases);
    failures = List.copyOf(failures);
    tlsFailures = List.copyOf(tlsFailures);
  }

  /** Creates a result without TLS failures. */
  public PeerAnswers(List<Answer> members, List<HostPort> oldReleases, List<String> failures) {
    this(members, oldReleases, failures, List.of());
  }

  /**
   * Asks all addresses in parallel, and blocks for at most a second, or six seconds with TLS.
   *
   * @param own this node's peer address, which the members log
   */
  public static PeerAnswers ask(Collection<HostPort> addresses, HostPort own, ServerTls tls) {
    return inquire(addresses, own.toString(), tls);
  }

  /** Like {@link #ask}, but also asks for each node's {@link Profile}. */
  public static PeerAnswers askProfiles(Collection<HostPort> addresses, ServerTls tls) {
    return inquire(addresses, Profile.QUESTION, tls);
  }

  private static PeerAnswers inquire(
      Collection<HostPort> addresses, String question, ServerTls certificates) {
    Tls tls = certificates.peers().orElse(null);
    Duration limit = tls == null ? TIMEOUT : TIMEOUT.plus(Inquiry.TLS_TIMEOUT);
    Executor threads = task -> Thread.ofPlatform().daemon().name("inquiry").start(task);
    List<CompletableFuture<PeerAnswers>> pending = new ArrayList<>();
    for (HostPort address : addresses) {
      pending.add(
          CompletableFuture.supplyAsync(() -> askOne(address, question, tls), threads)
              .completeOnTimeout(
                  failure(address, "no answer"), limit.toMillis(), TimeUnit.MILLISECONDS));
    }
    List<PeerAnswers> all = pending.stream().map(CompletableFuture::join).toList();
    return new PeerAnswers(
        all.stream().flatMap(one -> one.members.stream()).toList(),
        all.stream().flatMap(one -> one.oldReleases.stream()).toList(),
        all.stream().flatMap(one -> one.failures.stream()).toList(),
        all.stream().flatMap(one -> one.tlsFailures.stream()).toList());
  }

  private static PeerAnswers askOne(HostPort address, String question, @Nullable Tls tls) {
    try {
      Optional<ByteBuffer> bytes = Inquiry.ask(address.resolve(), question, TIMEOUT, tls);
      if (bytes.isEmpty()) {
        return new PeerAnswers(List.of(), List.of(address), List.of());
      }
      Answer answer = Profile.decode(address, bytes.get());
      return new PeerAnswers(List.of(answer), List.of(), List.of());
    } catch (Inquiry.TlsFailure e) {
      return new PeerAnswers(
          List.of(), List.of(), List.of(address + ": " + e.getMessage()), List.of(address));
    } catch (UnknownHostException e) {
      return failure(address, "unknown host");
    } catch (SocketTimeoutException e) {
      return failure(address, "no answer");
    } catch (ProtocolException | EOFException e) {
      return failure(address, "not the peer port of a Trimaran server");
    } catch (IOException e) {
      return failure(address, String.valueOf(e.getMessage()));
    }
  }

  private static PeerAnswers failure(HostPort address, String reason) {
    return new PeerAnswers(List.of(), List.of(), List.of(address + ": " + reason));
  }

  /** Returns the error for a node that has rejected the question, if there is one. */
  public Optional<String> oldReleaseError() {
    return oldReleases.stream().findFirst().map(address -> ReleaseCheck.describe("at " + address));
  }

  /** Returns the answer with the newest list among the members of the given cluster. */
  Optional<Answer> ofCluster(long clusterId) {
    return members.stream().filter(one -> one.identity().clusterId() == clusterId).findFirst();
  }

  /** Lists the cluster of each member that answered, for messages. */
  String describeClusters() {
    return members.stream()
        .map(one -> one.address() + " belongs to cluster " + one.identity().cluster())
        .collect(Collectors.joining(", "));
  }
}
