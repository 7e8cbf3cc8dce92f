/** Finds the bytes of each record in a JSON file, and the end of each damaged one. Opens no file. */
package dev.millrace.connector.files.source.json.frame;
