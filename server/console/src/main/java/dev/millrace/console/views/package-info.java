/** The results of a pipeline's queries under {@code show:}, shared by all tabs. */
package dev.millrace.console.views;
