/** Owns the comparison of deployed queries with the present columns of their tables, and their new plans. */
package dev.millrace.pipeline.operate.replan;
