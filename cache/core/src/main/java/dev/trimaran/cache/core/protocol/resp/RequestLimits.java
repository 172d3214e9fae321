package dev.trimaran.cache.core.protocol.resp;

/**
 * The size limits for a request. Exceeding a limit is a protocol error, which is detected before
 * any memory is allocated for the request.
 *
 * @param bulkBytes the maximum size of one argument ({@code proto-max-bulk-len}); Redis's default
 *     is 512 MiB
 * @param arguments the maximum number of arguments, including the command name
 * @param lineBytes the maximum size of an inline command, and of a header line that declares a
 *     length
 * @param unauthenticatedArguments the maximum number of arguments from a client that has not yet
 *     authenticated
 * @param unauthenticatedBulkBytes the maximum size of one argument from such a client
 */
public record RequestLimits(
    int bulkBytes,
    int arguments,
    int lineBytes,
    int unauthenticatedArguments,
    int unauthenticatedBulkBytes) {

  /** Redis's default limits. */
  public static final RequestLimits DEFAULT =
      new RequestLimits(512 * 1024 * 1024, 1024 * 1024, 64 * 1024, 10, 16 * 1024);
}
