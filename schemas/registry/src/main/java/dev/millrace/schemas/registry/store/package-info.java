/** Keeps the registry's log in a topic, with one writer at a time. docs/design/schemas.md has the reasons. */
package dev.millrace.schemas.registry.store;
