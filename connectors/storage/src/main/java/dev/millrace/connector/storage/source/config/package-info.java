/** The settings that all file sources have, and the files that they name. */
package dev.millrace.connector.storage.source.config;
