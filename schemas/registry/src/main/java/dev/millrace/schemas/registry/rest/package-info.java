/** Serves Confluent's REST protocol on Undertow. */
@IoShell
package dev.millrace.schemas.registry.rest;

import dev.millrace.schemas.registry.purity.IoShell;
