/**
 * An application written against release 0.8.0, which also wrote its golden files. Never change it.
 */
@NullMarked
package org.example.shop;

import org.jspecify.annotations.NullMarked;
