/** Files of any store: their patterns, order, bytes and fingerprints. Independent of settings and offsets. */
package dev.millrace.connector.storage.source.file;
