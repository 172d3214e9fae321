package dev.trimaran.events.node.api;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Decorates a disk so that its reads can be blocked. */
final class StalledDisk {

  private final Set<Thread> waiting = ConcurrentHashMap.newKeySet();
  private volatile CompletableFuture<Boolean> resumed = new CompletableFuture<>();
  private volatile boolean isStalled;
  private volatile boolean isCached;
  private volatile Thread forbidden = new Thread(() -> {});

  Disk decorate(Disk disk) {
    return decorate(Disk.class, disk);
  }

  private <T> T decorate(Class<T> port, T target) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getName().equals("isCached")) {
            return isCached;
          }
          if (target instanceof DiskFile file && method.getName().equals("read") && isStalled) {
            await(file);
          }
          try {
            Object result = method.invoke(target, arguments);
            return result instanceof DiskFile opened ? decorate(DiskFile.class, opened) : result;
          } catch (InvocationTargetException e) {
            throw Objects.requireNonNull(e.getCause());
          }
        };
    return port.cast(Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, handler));
  }

  private void await(DiskFile file) {
    if (Thread.currentThread() == forbidden) {
      throw new AssertionError("the thread that serves sockets reads " + file.path());
    }
    CompletableFuture<Boolean> gate;
    synchronized (this) {
      waiting.add(Thread.currentThread());
      gate = resumed;
    }
    gate.join();
  }

  /** Blocks all reads. The calling thread plays an event loop, so a read by it is an error. */
  void stall() {
    forbidden = Thread.currentThread();
    isStalled = true;
  }

  /** Makes the files report that the operating system has all of their bytes in memory. */
  void cacheFiles() {
    isCached = true;
  }

  /** Returns the names of the threads that have been blocked. */
  List<String> waiting() {
    return waiting.stream().map(Thread::getName).toList();
  }

  /** Lets the blocked reads finish, but blocks later reads. */
  synchronized void releaseWaiting() {
    CompletableFuture<Boolean> earlier = resumed;
    resumed = new CompletableFuture<>();
    waiting.clear();
    earlier.complete(true);
  }

  void resume() {
    isStalled = false;
    resumed.complete(true);
  }
}
