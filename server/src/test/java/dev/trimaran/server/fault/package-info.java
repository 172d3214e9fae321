/** Tests in which the kernel fails the system calls of an unmodified server process. */
@NullMarked
package dev.trimaran.server.fault;

import org.jspecify.annotations.NullMarked;
