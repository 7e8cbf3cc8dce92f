/** Translates each type of source and sink into the settings of its connector. A new type is one class and a line in {@code Types}. */
package dev.millrace.pipeline.plan.shortform.type;
