package dev.trimaran.cache.node.shell;

import dev.trimaran.cache.core.commands.server.HostProcess;
import dev.trimaran.cache.core.commands.server.Shutdown;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.node.listener.CacheListener;
import dev.trimaran.cache.node.persistence.Persistence;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Gives the cache engine access to the process that it runs in. This {@link HostProcess} supplies
 * {@code INFO} fields, reads and writes files, and handles shutdown requests.
 */
final class CacheProcess implements HostProcess {

  private final Saves saves;
  private final ProcessInfo process;
  private final Microseconds time;
  private @Nullable SocketInfo socketInfo;
  private @Nullable PersistenceInfo persistenceInfo;
  private @Nullable Persistence persistence;
  private @Nullable LogLoader logLoader;
  private @Nullable TextFiles textFiles;

  private final BusyScript script;
  private boolean replaying;

  CacheProcess(Saves saves, ProcessInfo process, Microseconds time, BusyScript script) {
    this.script = script;
    this.saves = saves;
    this.process = process;
    this.time = time;
  }

  void attach(CacheListener listener) {
    socketInfo = new SocketInfo(listener);
  }

  void attach(TextFiles files) {
    textFiles = files;
  }

  void attach(Persistence active, PersistenceInfo info, LogLoader loader) {
    persistence = active;
    persistenceInfo = info;
    logLoader = loader;
  }

  @Override
  public @Nullable String info(String field) {
    String value = persistenceInfo == null ? null : persistenceInfo.info(field);
    if (value == null && socketInfo != null) {
      value = socketInfo.info(field);
    }
    return value == null ? process.info(field) : value;
  }

  @Override
  public void resetCounters() {
    if (socketInfo != null) {
      socketInfo.reset();
    }
  }

  /** Updates the per-second rates. Must be called once per second. */
  void updateRates(long commands) {
    if (socketInfo != null) {
      socketInfo.second(commands);
    }
  }

  @Override
  public long micros(long nowMs) {
    return time.now();
  }

  @Override
  public long residentBytes() {
    return process.residentBytes();
  }

  @Override
  public void sleep(long micros) {
    long end = System.nanoTime() + TimeUnit.MICROSECONDS.toNanos(micros);
    for (long remaining = end - System.nanoTime();
        remaining > 0;
        remaining = end - System.nanoTime()) {
      LockSupport.parkNanos(remaining);
    }
  }

  @Override
  public boolean serveOthers() {
    return script.serveOthers();
  }

  @Override
  public void scriptEnded() {
    script.onScriptEnded();
  }

  @Override
  public boolean isShuttingDown() {
    return script.isShuttingDown();
  }

  void replaying(boolean value) {
    replaying = value;
  }

  @Override
  public boolean isReplaying() {
    return replaying;
  }

  @Override
  public boolean hasDirectory() {
    return textFiles != null;
  }

  @Override
  public @Nullable String readText(String name) {
    return textFiles == null ? null : textFiles.readEdited(name);
  }

  @Override
  public void writeText(String name, String text) {
    if (textFiles == null) {
      HostProcess.super.writeText(name, text);
    } else {
      textFiles.write(name, text);
    }
  }

  @Override
  public DiskProblem diskProblem() {
    return DiskStates.problem(persistence);
  }

  @Override
  public Databases loadLog() {
    boolean isLogging = persistence != null && persistence.isLogging();
    return logLoader == null || !isLogging ? HostProcess.super.loadLog() : logLoader.read();
  }

  @Override
  public String shutdown(Shutdown options) {
    return saves.shutdown(options);
  }

  @Override
  public boolean abortShutdown() {
    return saves.abortShutdown();
  }
}
