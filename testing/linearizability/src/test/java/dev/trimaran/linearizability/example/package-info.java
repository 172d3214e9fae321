/** The example of docs/testing/linearizability.md. */
@NullMarked
package dev.trimaran.linearizability.example;

import org.jspecify.annotations.NullMarked;
