/** Owns the failure of a value, and the text of messages. All packages of rows are safe on any thread unless a class says otherwise. */
package dev.millrace.rows;
