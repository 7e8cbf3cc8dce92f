/** The least ACLs that a pipeline needs. */
package dev.millrace.pipeline.rights;
