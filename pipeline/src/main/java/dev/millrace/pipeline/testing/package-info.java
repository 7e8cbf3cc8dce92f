/** Reads the key {@code tests} of a pipeline, and runs its tests of transforms and jobs without a broker. */
package dev.millrace.pipeline.testing;
