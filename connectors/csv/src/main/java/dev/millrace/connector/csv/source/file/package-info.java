/** Files on the disk: their names, identity, bytes and moves. Independent of settings and offsets. */
package dev.millrace.connector.csv.source.file;
