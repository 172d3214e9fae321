/** What weeks 11 and 12 work with: read models that follow the events of all shows. */
@NullMarked
package dev.trimaran.learn.views;

import org.jspecify.annotations.NullMarked;
