/** The base of file sources: the queue of files, and the records of each file. Knows no format and no store. */
package dev.millrace.connector.storage.source;
