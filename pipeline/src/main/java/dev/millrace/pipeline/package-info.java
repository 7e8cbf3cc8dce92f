/** A pipeline from its file to its end. */
package dev.millrace.pipeline;
