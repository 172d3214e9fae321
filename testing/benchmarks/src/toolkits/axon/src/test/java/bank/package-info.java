/** The bank account of the tutorial, written with another toolkit. */
@NullMarked
package bank;

import org.jspecify.annotations.NullMarked;
