/** Kubernetes's API server on the key-value store. {@code .ci/check-kubernetes} runs the check. */
@NullMarked
package dev.trimaran.server.kubernetes;

import org.jspecify.annotations.NullMarked;
