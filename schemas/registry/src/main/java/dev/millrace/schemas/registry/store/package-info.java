/** Keeps the registry's log in a topic, with one writer at a time. docs/design/schemas.md has the reasons. */
@IoShell
package dev.millrace.schemas.registry.store;

import dev.millrace.schemas.registry.purity.IoShell;
