/** Owns the ordered tables of bytes beneath the stores: rows, cursors, changes in memory, and checkpoints. */
@Deterministic
package dev.millrace.streams.state.table;

import dev.millrace.streams.purity.Deterministic;
