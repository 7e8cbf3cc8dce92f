/** Owns the writes of a thread: its producer and transactions, their timing, and the cleanup after a commit. */
@IoShell
package dev.millrace.streams.runtime.commit;

import dev.millrace.streams.purity.IoShell;
