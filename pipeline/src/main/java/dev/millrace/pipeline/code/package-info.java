/** The classes of jobs. */
package dev.millrace.pipeline.code;
