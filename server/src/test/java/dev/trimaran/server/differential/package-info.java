/**
 * The differential test: seeded random operations are sent to a real etcd and to our server, and
 * the replies are compared field by field, error codes and texts and watch events included.
 *
 * <p>{@code GatewayIT} does the same through the JSON gateway, and compares unusual requests, the
 * end of streams and metrics.
 *
 * <p>What is not compared, because it must differ or is nondeterministic in etcd itself:
 *
 * <ul>
 *   <li>in headers: cluster ID, member ID and term;
 *   <li>lease IDs that the server chose: each gets a symbol in the order of the grants;
 *   <li>which of two lease IDs is the greater, when the server chose one of them;
 *   <li>the remaining time of a lease, by one second;
 *   <li>the order of the keys of a lease (a map in etcd), and, with more than one node, of leases;
 *   <li>in sorted ranges of more than twelve keys, the order of keys with equal sort values, and
 *       which of them a limit omits;
 *   <li>how events are grouped into watch responses, and the header's revision in each response;
 *   <li>the text of gRPC's own rejection of a message above its limit (only the code is compared);
 *   <li>the text with which Go's JSON library rejects a body (only the HTTP status and the code are
 *       compared).
 * </ul>
 */
@NullMarked
package dev.trimaran.server.differential;

import org.jspecify.annotations.NullMarked;
