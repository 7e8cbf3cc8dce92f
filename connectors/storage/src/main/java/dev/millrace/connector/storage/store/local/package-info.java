/** Files on a disk. A sink's file is staged under a hidden name, and published by a rename. */
package dev.millrace.connector.storage.store.local;
