/** Owns the state of the registry and its indexes. Only entries of the log change it. */
package dev.millrace.schemas.registry.state;
