/** Assembles the registry from its state, its commands and its routes. */
package dev.millrace.schemas.registry;
