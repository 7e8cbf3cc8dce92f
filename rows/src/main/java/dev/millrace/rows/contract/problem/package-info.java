/** Owns problems as values. A plugin or worker states a problem, and each front end words it in the terms of its user. */
package dev.millrace.rows.contract.problem;
