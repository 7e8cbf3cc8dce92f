/** Decides from where and how far a thread reads its input: resets of offsets, limits, lag and idleness. */
@IoShell
package dev.millrace.streams.runtime.input;

import dev.millrace.streams.purity.IoShell;
