/** JSON as a format of sources: its settings, and the rows of a file. */
package dev.millrace.connector.files.source.json;
