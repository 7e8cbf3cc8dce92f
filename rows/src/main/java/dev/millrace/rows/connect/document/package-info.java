/** Reads JSON objects that have no schema as structs: with types that grow from object to object, or with declared ones. */
package dev.millrace.rows.connect.document;
