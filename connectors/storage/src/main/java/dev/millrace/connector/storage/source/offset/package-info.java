/** Source offsets: the position in each file, and the rules for finding a file again. */
package dev.millrace.connector.storage.source.offset;
