/** Chooses the store for a path, and the compression for a file. */
package dev.millrace.connector.storage;
