package dev.trimaran.testcluster.spi;

import dev.trimaran.testcluster.model.FailureMode;
import dev.trimaran.testcluster.model.Service;
import java.util.List;

/**
 * The servers of a test cluster. Nodes are identified by their index. The public classes document
 * the methods that have the same names there, and check the arguments.
 */
public interface Engine {

  /** Starts all nodes on empty directories. A second start uses the ports of the first. */
  void start();

  /** Stops all nodes and deletes their files. */
  void stop();

  /** Returns the client port of a system on a node. */
  int port(int node, Service service);

  /** Returns the port of a node for Redis Cluster clients. */
  int redisClusterPort(int node);

  /** Returns the port that leads to a running cache node. */
  int redisPort();

  int sentinelPort();

  /** Promotes a replica in the Sentinel mode. Returns false if no replica is connected. */
  boolean failOverCache();

  /** Lets the replicas catch up in the Sentinel mode. Returns false if no replica is connected. */
  boolean replicate();

  boolean isRunning(int node);

  void kill(int node);

  /** Starts a killed node on its data, or resumes a paused node. */
  void resume(int node);

  void pause(int node);

  /** Sets the loss and delay of the messages in one direction. Zeros remove the fault. */
  void setLink(int from, int to, int lossPercent, long delayMs);

  void awaitRecovery();

  /** Drops the requests that are still delayed, or whose replies are yet to be lost. */
  void dropDelayedRequests();

  /** Deletes the data of all systems. All nodes must be running and connected. */
  void clear();

  /** The data of all systems at one moment. It stays valid when the nodes stop. */
  interface Data {

    /** Returns this data with the changes that were made between two other moments. */
    Data withChanges(Data before, Data after);
  }

  /** Returns the current data. All nodes must be running and connected. */
  Data capture();

  /** Replaces the data of all systems. All nodes must be running and connected. */
  void restore(Data data);

  /** Returns the number of events in the event store. */
  long eventCount();

  /** Returns the leader of a store, and waits for one if necessary. */
  int leader(Service store);

  int cachePrimary(String key);

  /** Returns false if Redis never returns this error for the command, whatever its arguments. */
  boolean mayReturn(String command, FailureMode error);

  boolean evict(String key);

  /** Returns the IDs of all leases. */
  List<Long> leases();

  boolean expireLease(long id);

  void compactUnderWatches(Runnable meanwhile);

  int dropSubscriptions();

  /** Returns the most recent log lines of all servers in this JVM, since this cluster started. */
  List<String> logs();
}
