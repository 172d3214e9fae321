/**
 * Serves etcd's gRPC API as JSON over HTTP.
 *
 * <p>Field names are case-sensitive, and written as {@code range_end} or {@code rangeEnd}. Unknown
 * fields and null values are ignored. Enums are given by name or number, and 64-bit integers with
 * or without quotes. Unlike in etcd 3.4, base64 may be URL-safe or unpadded, integers may be
 * written as {@code 60.0} or {@code 1e2}, and booleans may be quoted. Any other form gets status
 * 400, and nothing is executed. So does a request that sets two fields of a {@code oneof}, of which
 * etcd picks one at random.
 *
 * <p>The body of a watch or keepalive call may contain several requests; other paths read only the
 * first. A malformed first request gets status 400 (etcd returns 500). A malformed later request
 * ends the stream with an error (etcd ignores the rest of the body).
 */
@NullMarked
package dev.trimaran.server.gateway;

import org.jspecify.annotations.NullMarked;
