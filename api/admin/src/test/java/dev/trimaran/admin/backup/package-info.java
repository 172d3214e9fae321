@NullMarked
package dev.trimaran.admin.backup;

import org.jspecify.annotations.NullMarked;
