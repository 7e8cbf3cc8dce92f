/** Owns the port between the registry's state and its topic. */
package dev.millrace.schemas.registry.log;
