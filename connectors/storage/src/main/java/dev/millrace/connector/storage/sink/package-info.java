/** The base of file sinks: the files of each topic partition, and the offsets in finished files. Knows no format and no store. */
package dev.millrace.connector.storage.sink;
