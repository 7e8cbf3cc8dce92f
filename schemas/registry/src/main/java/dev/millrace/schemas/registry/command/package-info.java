/** Decides commands and answers queries. Nothing here changes the state. */
@Deterministic
package dev.millrace.schemas.registry.command;

import dev.millrace.schemas.registry.purity.Deterministic;
