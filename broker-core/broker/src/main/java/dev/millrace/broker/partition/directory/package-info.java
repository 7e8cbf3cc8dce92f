/** Owns the log directories: the place and the files of each partition in them, and their failures. */
@Deterministic
package dev.millrace.broker.partition.directory;

import dev.millrace.broker.statemachine.Deterministic;
