/** Starts the image with Testcontainers, as a program that a check runs. */
@NullMarked
package dev.trimaran.clients.containers;

import org.jspecify.annotations.NullMarked;
