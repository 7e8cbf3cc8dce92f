/** The queries under {@code show:}. */
package dev.millrace.pipeline.show;
