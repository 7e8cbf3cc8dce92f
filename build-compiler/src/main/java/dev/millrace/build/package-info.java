/** Owns the compiler with which Maven builds the other modules. No part of the program. */
@NullMarked
package dev.millrace.build;

import org.jspecify.annotations.NullMarked;
