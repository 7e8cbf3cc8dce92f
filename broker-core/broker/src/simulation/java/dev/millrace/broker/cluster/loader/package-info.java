/** Loads a private copy of the broker and its libraries, with substitutes and with rules broken on purpose. */
package dev.millrace.broker.cluster.loader;
