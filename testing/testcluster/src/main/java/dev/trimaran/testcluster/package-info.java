/**
 * Starts real Trimaran nodes inside a test JVM and injects faults into them. Begin with {@link
 * dev.trimaran.testcluster.TrimaranCluster}.
 *
 * <p>The servers and their libraries are nested jars, which a separate class loader runs. The test
 * therefore sees only this package, {@code model} and {@code spi}, and keeps its own versions of
 * Netty, gRPC, protobuf and the logging libraries.
 *
 * <pre>
 *  class path of the test              | class loader of the servers
 *  TrimaranCluster --- spi.Engine -----+--> engine.LocalEngine --> servers
 *  RequestFaults &lt;---- spi.Interceptor +--- relays and gRPC interceptors &lt;-- clients
 * </pre>
 */
@NullMarked
package dev.trimaran.testcluster;

import org.jspecify.annotations.NullMarked;
