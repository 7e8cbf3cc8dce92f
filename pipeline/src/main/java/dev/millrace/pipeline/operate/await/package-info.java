/** Waits until the parts of a deployed pipeline have processed their input. See docs/design/arrival.md. */
package dev.millrace.pipeline.operate.await;
