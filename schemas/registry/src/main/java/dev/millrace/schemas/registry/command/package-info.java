/** Decides commands and answers queries. Nothing here changes the state. */
package dev.millrace.schemas.registry.command;
