/** Infers types from values: the lattice of their traits, the choice of a type for those, and the search in columns of text. */
package dev.millrace.rows.infer;
