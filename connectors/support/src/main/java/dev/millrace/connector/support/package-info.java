/** Owns the conventions that all plugins share: the checks of settings, and signals to a worker. */
package dev.millrace.connector.support;
