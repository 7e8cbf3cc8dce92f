/** The interfaces that a format implements for its source. */
package dev.millrace.connector.storage.source.format;
