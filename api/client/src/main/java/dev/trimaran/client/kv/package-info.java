/** The connection of the Java API to the key-value store or to etcd. */
@NullMarked
package dev.trimaran.client.kv;

import org.jspecify.annotations.NullMarked;
