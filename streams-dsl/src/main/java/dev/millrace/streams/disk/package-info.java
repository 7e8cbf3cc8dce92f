/** Owns the files of local state: the identity of the process, and a folder per changelog partition with a snapshot or a RocksDB database. */
@IoShell
package dev.millrace.streams.disk;

import dev.millrace.streams.purity.IoShell;
