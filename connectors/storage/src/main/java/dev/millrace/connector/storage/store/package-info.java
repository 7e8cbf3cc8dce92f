/** The operations that sources and sinks need of a file system or an object store. */
package dev.millrace.connector.storage.store;
