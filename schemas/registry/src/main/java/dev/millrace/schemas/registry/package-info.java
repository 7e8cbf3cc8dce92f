/** Assembles the registry from its state, its commands and its routes. */
@IoShell
package dev.millrace.schemas.registry;

import dev.millrace.schemas.registry.purity.IoShell;
