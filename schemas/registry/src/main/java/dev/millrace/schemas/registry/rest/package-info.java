/** Serves Confluent's REST protocol on Undertow. */
package dev.millrace.schemas.registry.rest;
