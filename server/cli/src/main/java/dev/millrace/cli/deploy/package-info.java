/** The client's side of deployment: rollouts, waiting for their outcome, export, and their text forms. */
package dev.millrace.cli.deploy;
