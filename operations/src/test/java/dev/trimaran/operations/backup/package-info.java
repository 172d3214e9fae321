@NullMarked
package dev.trimaran.operations.backup;

import org.jspecify.annotations.NullMarked;
