/**
 * Owns the contract for tables between plugins and workers. Both sides load the same classes, so this package and those below it use only
 * the JDK, Kafka's API and {@code rows.connect.verify}.
 */
package dev.millrace.rows.contract;
