/** Transformations and a predicate as Connect plugins: expressions, and nested fields for other transformations. */
package dev.millrace.connector.transforms;
