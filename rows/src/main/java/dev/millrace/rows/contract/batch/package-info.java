/** Rows in typed columns, as connectors, converters and the worker pass them. */
package dev.millrace.rows.contract.batch;
