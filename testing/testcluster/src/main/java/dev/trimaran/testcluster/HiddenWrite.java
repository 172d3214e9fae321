package dev.trimaran.testcluster;

import dev.trimaran.testcluster.model.Service;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A write that {@code withoutFaults} has kept from being a call. A request does not name its
 * thread, so the evidence is what the test's own thread was doing when it arrived.
 *
 * @param isForeign whether the test was waiting for something other than a reply
 */
record HiddenWrite(Call call, boolean isForeign) {
  private static final Pattern CLIENTS =
      Pattern.compile(
          "(redis\\.clients|io\\.(lettuce|valkey|grpc|etcd|kurrent|vertx)|org\\.redisson|reactor"
              + "|sun\\.nio\\.ch|dev\\.trimaran\\.(client|raft|events))\\..*");

  static HiddenWrite of(Call call, Service service, List<Thread> callers) {
    return new HiddenWrite(
        call, callers.stream().allMatch(thread -> waitsForOthers(thread, service)));
  }

  private static boolean waitsForOthers(Thread thread, Service service) {
    if (thread.getState() == Thread.State.RUNNABLE) {
      return false;
    }
    // The clients of etcd and KurrentDB return futures, for which the test's own code waits.
    return Stream.of(thread.getStackTrace())
        .map(StackTraceElement::getClassName)
        .noneMatch(type ->
            CLIENTS.matcher(type).matches()
                || (service != Service.CACHE && type.equals(CompletableFuture.class.getName())));
  }
}
