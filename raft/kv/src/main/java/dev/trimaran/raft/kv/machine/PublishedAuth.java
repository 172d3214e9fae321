package dev.trimaran.raft.kv.machine;

import dev.trimaran.raft.kv.auth.AuthLimits;
import dev.trimaran.raft.kv.auth.AuthState;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * The current auth state, which any thread may read.
 *
 * <p>A new state is published as soon as its command is applied, while keys are published at the
 * end of the batch. The auth state is therefore never older than the visible keys: a thread that
 * has read a value written after a revocation also sees the revocation.
 */
final class PublishedAuth {

  private final List<Consumer<AuthState>> listeners = new CopyOnWriteArrayList<>();
  private volatile AuthState state;
  private volatile long heapBytes;

  PublishedAuth(AuthState state) {
    this.state = state;
    this.heapBytes = AuthLimits.heapBytes(state);
  }

  long heapBytes() {
    return heapBytes;
  }

  AuthState get() {
    return state;
  }

  void addListener(Consumer<AuthState> listener) {
    listeners.add(listener);
  }

  void set(AuthState next) {
    state = next;
    heapBytes = AuthLimits.heapBytes(next);
  }

  void notifyListeners() {
    listeners.forEach(listener -> listener.accept(state));
  }
}
