/** Deploys three versions of {@code examples/shop} under load. See {@code .ci/check-deployment}. */
@NullMarked
package dev.trimaran.deployment;

import org.jspecify.annotations.NullMarked;
