/**
 * The web dashboard of a node, which consists of static files and an HTTP API.
 *
 * <p>Every node serves its recent Raft activity and its metrics at {@code /api/node}. When a
 * browser opens the dashboard of one node, that node's {@code Collector} polls all nodes. It merges
 * the results into one stream of server-sent events, called the <em>feed</em>, which the browser
 * reads from {@code /api/feed}. The arrows show the flow of data:
 *
 * <pre>
 *   FlightRecorder (Raft activity) --+
 *                                    +--> /api/node --> Collector --> /api/feed --> browser
 *   NodeReport (metrics) ------------+                      ^
 *   LoadSampler (requests) ----------+                      |
 *   LocalReports (injected faults, the demo's results) -----+
 * </pre>
 *
 * <p>The dashboard has its own TCP port, which handles each request on a virtual thread. The
 * dashboard's code may therefore block without delaying client requests to the node. See {@code
 * docs/dashboard.md}.
 */
@NullMarked
package dev.trimaran.server.dashboard;

import org.jspecify.annotations.NullMarked;
