/** Detects the types of JSON fields, and converts objects to structs. Pure. */
package dev.millrace.connector.files.source.json.type;
