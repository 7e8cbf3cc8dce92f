/** Owns change data capture from the log of a database, with the snapshots of its tables. Start at {@code LogFollower}. */
package dev.millrace.connector.jdbc.source.mirror;
