/** Declares to pipelines all that the ends of file formats share. */
package dev.millrace.connector.storage.end;
