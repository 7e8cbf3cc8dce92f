/** Objects in S3. A sink's file is staged as a multipart upload, and published by its completion. */
package dev.millrace.connector.storage.store.s3;
