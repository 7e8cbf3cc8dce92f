/** The files of a secured cluster: its certificate authority, certificates, and the settings of nodes and clients. */
package dev.millrace.cli.secure;
