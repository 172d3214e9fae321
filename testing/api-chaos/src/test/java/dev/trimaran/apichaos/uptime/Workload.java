package dev.trimaran.apichaos.uptime;

/** Requests that leave as much live data as they found. */
interface Workload {
  /**
   * Runs the requests once. After a failure they are run again.
   *
   * @param id a number that no other call gets, from which to derive names
   */
  void run(long id) throws Exception;
}
