/** The type that holds the values of two others, and the conversion of values to it. Pure. */
package dev.millrace.connector.storage.widening;
