/** Runs the tests of all modules side by side, on the jars of an earlier build. No part of the program. */
@NullMarked
package dev.millrace.scheduler;

import org.jspecify.annotations.NullMarked;
