/** The clients of Redis Cluster for Java, as a program that a check runs. */
@NullMarked
package dev.trimaran.clients;

import org.jspecify.annotations.NullMarked;
