/** JSON Lines as a format of sinks. */
package dev.millrace.connector.files.sink.json;
