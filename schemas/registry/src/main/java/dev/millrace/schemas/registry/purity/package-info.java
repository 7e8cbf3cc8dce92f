/** Annotations that state what a package may use. */
@Deterministic
package dev.millrace.schemas.registry.purity;
